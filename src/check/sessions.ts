/**
 * Checks the session guarantees of Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994,
 * §3, and consistent prefix reads, using only the clients' requests and responses.
 *
 * Each guarantee reduces to one test per read: did it return a value older than a write that it was required to
 * observe? The required writes differ: those that the session wrote or read, or those that preceded a write that the
 * session has read. If two writes both have versions, the higher version is newer. Otherwise a write is newer if it
 * started after the other ended. Overlapping writes never cause a violation.
 */
import { firstWhere } from '../base/structures/binary-search';
import { countText } from '../base/wording/count';
import type { Plain } from '../base/plain';
import type { Model } from '../kernel/api/model';
import { operationStart, operationEnd, operationText } from './history';
import type { History, HistoryOperation } from './history';
import { keyOf, objectsOf, stateKey } from './specification';
import type { SpecificationId } from './specification';

export const GUARANTEES = {
  'read-your-writes': 'A session reads what it has written, or something newer.',
  'monotonic-reads': 'A session never reads something older than it has read before.',
  'monotonic-writes': 'If someone has read a later write of a session, they also see its earlier writes.',
  'writes-follow-reads':
    'If someone has read a write of a session, they also see what that session had read before it.',
  'consistent-prefix': 'If someone has read a write, they also see every write that had ended before it began.',
} as const;
export type Guarantee = keyof typeof GUARANTEES;
export const GUARANTEE_IDS = Object.keys(GUARANTEES) as readonly Guarantee[];

/** Whether session guarantees apply to a model: its clients read and write a register or a key-value store. */
export function hasSessions(model: Pick<Model, 'objects' | 'operations'>): boolean {
  return canCheckSessions(objectsOf(model), Object.keys(model.operations));
}

/** Whether session guarantees apply to a history with these objects and operation names. */
export function canCheckSessions(objects: readonly SpecificationId[], operations: readonly string[]): boolean {
  const isStore = objects.some((id) => id === 'register' || id === 'cas-register' || id === 'kv');
  return isStore && operations.some((f) => READS.includes(f)) && operations.some((f) => WRITES.includes(f));
}

/** The clients of each session. An unlisted client forms its own session. */
export type Sessions = { readonly [session: string]: readonly string[] };

export type SessionResult =
  | { readonly verdict: 'kept'; readonly reads: number }
  /** `read` returned an older value than `missed`, which is a write or an earlier read. */
  | { readonly verdict: 'broken'; readonly missed: HistoryOperation; readonly read: HistoryOperation }
  | { readonly verdict: 'undecided'; readonly reason: string };

/** A write, or the initial state of a key. */
interface Write {
  readonly began: number;
  /** Infinity if the write may still take effect. */
  readonly ended: number;
  readonly version: Plain | undefined;
  readonly session: string | undefined;
}
/** A write that must be observed, and the operation that revealed it: the write itself or a read. */
interface Observation {
  readonly write: Write;
  readonly by: HistoryOperation;
}
interface Read extends Observation {
  readonly key: string;
  readonly session: string;
}

const READS = ['read', 'get'];
const WRITES = ['write', 'put'];
const INITIAL_STATE: Write = { began: -1, ended: -1, version: undefined, session: undefined };

export function checkSessions(history: History, guarantee: Guarantee, sessions: Sessions = {}): SessionResult {
  const sessionOf = sessionsByClient(sessions);
  const { writes, sourceOf } = writesIn(history, sessionOf);
  const completedReads = history.filter(
    ({ f, status, returned }) => READS.includes(f) && status === 'ok' && returned >= 0,
  );
  if (completedReads.length === 0) return { verdict: 'undecided', reason: 'no client has read anything' };
  const reads = completedReads.flatMap((by): Read[] => {
    const write = sourceOf(by);
    return write === undefined ? [] : [{ by, write, key: keyOf(by), session: sessionOf(by.client) }];
  });

  const tracksReads = guarantee === 'monotonic-reads' || guarantee === 'writes-follow-reads';
  const isGlobal = guarantee === 'consistent-prefix';
  const newestBefore = buildTimelines(
    tracksReads ? reads : writes,
    isGlobal ? () => '' : ({ by }) => sessionOf(by.client),
  );
  const isOwn = guarantee === 'read-your-writes' || guarantee === 'monotonic-reads';
  // For each session and writer: the start of the writer's latest write that the session has read. The session must
  // observe everything that the writer had observed by then.
  const known = new Map<string, Map<string, number>>();
  const ended = [...reads].sort((a, b) => operationEnd(a.by) - operationEnd(b.by));
  let learned = 0;
  for (const read of [...reads].sort((a, b) => operationStart(a.by) - operationStart(b.by))) {
    for (; learned < ended.length && operationEnd(ended[learned]!.by) < operationStart(read.by); learned++)
      recordRead(known, ended[learned]!, isGlobal);
    const obligations = isOwn ? [[read.session, operationStart(read.by)] as const] : (known.get(read.session) ?? []);
    for (const [scope, until] of obligations) {
      const missed = newestBefore(scope, read.key, until).find(({ write }) =>
        isOlder(read.write, write, read.by.version),
      );
      if (missed !== undefined) return { verdict: 'broken', missed: missed.by, read: read.by };
    }
  }
  const ambiguous = completedReads.find((by) => sourceOf(by) === undefined);
  if (ambiguous !== undefined)
    return {
      verdict: 'undecided',
      reason: `it is unclear which write ${operationText(ambiguous)} shows: write each value exactly once`,
    };
  return { verdict: 'kept', reads: reads.length };
}

/** `bob: get(x) → 1 misses alice: put(x, 2)` */
export function sessionText(result: SessionResult): string {
  if (result.verdict === 'undecided') return `undecided: ${result.reason}`;
  if (result.verdict === 'kept') return `${countText(result.reads, 'read')} checked`;
  return `${operationText(result.read)} misses ${operationText(result.missed)}`;
}

function sessionsByClient(sessions: Sessions): (client: string) => string {
  const found = new Map(
    Object.entries(sessions).flatMap(([session, clients]) =>
      clients.map((client) => [client, `session ${session}`] as const),
    ),
  );
  return (client) => found.get(client) ?? client;
}

/**
 * Collects the writes that may have taken effect. `sourceOf` finds the write that a read returned: by version, or by
 * value if that value was written only once.
 */
function writesIn(history: History, sessionOf: (client: string) => string) {
  const writes: (Observation & { readonly key: string })[] = [];
  const byValue = new Map<string, Write | 'several'>();
  const byVersion = new Map<string, Write>();
  for (const by of history) {
    if (by.status === 'fail' || !(WRITES.includes(by.f) || by.f === 'delete')) continue;
    const write = {
      began: operationStart(by),
      ended: by.status === 'ok' && by.returned >= 0 ? operationEnd(by) : Infinity,
      version: by.version,
      session: sessionOf(by.client),
    };
    const key = keyOf(by);
    const written = by.f === 'delete' ? null : (by.value ?? null);
    const value = `${key} ${stateKey(written)}`;
    writes.push({ by, write, key });
    // Null is also the initial value of every key, so it is ambiguous.
    byValue.set(value, byValue.has(value) || written === null ? 'several' : write);
    if (by.version !== undefined) byVersion.set(`${key} ${stateKey(by.version)}`, write);
  }
  return {
    // Only a write that has certainly completed can be missed.
    writes: writes.filter(({ write }) => write.ended < Infinity),
    sourceOf(read: HistoryOperation): Write | undefined {
      const key = keyOf(read);
      const versioned = read.version === undefined ? undefined : byVersion.get(`${key} ${stateKey(read.version)}`);
      const write = versioned ?? byValue.get(`${key} ${stateKey(read.result ?? null)}`);
      if (write === 'several') return undefined;
      return write ?? ((read.result ?? null) === null ? INITIAL_STATE : undefined);
    },
  };
}

/**
 * Builds a lookup of the newest required writes by scope, key and time. Several are returned if they are concurrent.
 */
function buildTimelines(
  entries: readonly (Observation & { readonly key: string })[],
  scopeOf: (entry: Observation) => string,
) {
  const lines = new Map<string, { readonly at: number; readonly newest: readonly Observation[] }[]>();
  const nameOf = (scope: string, key: string): string => `${scope.length} ${scope} ${key}`;
  for (const entry of [...entries].sort((a, b) => operationEnd(a.by) - operationEnd(b.by))) {
    if (entry.write === INITIAL_STATE) continue;
    const name = nameOf(scopeOf(entry), entry.key);
    const line = lines.get(name) ?? [];
    const before = line.at(-1)?.newest ?? [];
    if (line.length === 0) lines.set(name, line);
    if (before.some(({ write }) => write === entry.write || isOlder(entry.write, write))) continue;
    line.push({
      at: operationEnd(entry.by),
      newest: [...before.filter(({ write }) => !isOlder(write, entry.write)), entry],
    });
  }
  return (scope: string, key: string, until: number): readonly Observation[] => {
    const line = lines.get(nameOf(scope, key)) ?? [];
    const count = firstWhere(0, line.length, (i) => line[i]!.at >= until);
    return count === 0 ? [] : line[count - 1]!.newest;
  };
}

function recordRead(known: Map<string, Map<string, number>>, { session, write }: Read, isGlobal: boolean): void {
  if (write.session === undefined) return;
  let byWriter = known.get(session);
  if (byWriter === undefined) known.set(session, (byWriter = new Map<string, number>()));
  const writer = isGlobal ? '' : write.session;
  byWriter.set(writer, Math.max(byWriter.get(writer) ?? -1, write.began));
}

/** Whether `b` supersedes `a`. */
function isOlder(a: Write, b: Write, version: Plain | undefined = a.version): boolean {
  if (a === b) return false;
  const order = version === undefined || b.version === undefined ? undefined : compareVersions(version, b.version);
  return order === undefined ? a.ended < b.began : order === '<';
}

/** Compares numbers or version vectors. Returns undefined for other values. */
function compareVersions(a: Plain, b: Plain): '<' | '≥' | undefined {
  if (typeof a === 'number' && typeof b === 'number') return a < b ? '<' : '≥';
  if (!isVector(a) || !isVector(b)) return undefined;
  const names = [...new Set([...Object.keys(a), ...Object.keys(b)])];
  const covers = names.every((name) => (a[name] ?? 0) <= (b[name] ?? 0));
  return covers && names.some((name) => (a[name] ?? 0) < (b[name] ?? 0)) ? '<' : '≥';
}

function isVector(version: Plain): version is { readonly [node: string]: number } {
  return (
    typeof version === 'object' &&
    version !== null &&
    !Array.isArray(version) &&
    Object.values(version).every((count) => typeof count === 'number')
  );
}
