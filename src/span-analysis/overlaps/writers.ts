/** Finds the other requests that wrote or locked the table or key of a call. */
import { factsOf } from '../../spans/facts/read-facts';
import { isSameProcess } from '../../spans/span';
import type { Process, Span } from '../../spans/span';
import { DEADLOCK } from '../../spans/error-patterns';
import { errorText } from '../../spans/span-error';
import { isDocumentQuery } from '../graph/operation-labels';
import type { ListedTrace } from '../trace-list';
import { accessesOf } from './access';
import type { Access } from './access';
import { PARSED_PER_SLICE, TRACES_PER_SLICE, onePerRequest, overlapMargin, tracesDuring } from './candidates';
import type { Match, Selection } from './candidates';
import { inDeadlockOrder } from './deadlock-order';
import { hasAccess, isOn } from './sessions';
import type { Call, Period, Session, Write } from './sessions';
import { storeOf } from './store';
import { targetSet } from './targets';
import type { Target, Targets } from './targets';

/** A write, with the period in which it was or may have been open. */
type OpenWrite = Omit<Match, 'marginNs'> & Pick<Write, 'readFrom'> & { readonly hasNoEnd: boolean };

const LAST_WRITERS = 2;
/** For more keys, parsing a command is faster than searching its text for each of them. */
const MAX_SEARCHED_KEYS = 20;
/** The search for a transaction of a process reads each statement of this many traces. */
const MAX_SAMPLED_TRACES = 10_000;
/** A fast test that precedes the parsing of a statement. */
const MAY_END_TRANSACTION = /commit|rollback|begin|transaction/i;

/** Returns the calls of the selected call's transaction, up to that call. Without a BEGIN, it may have begun earlier. */
function transactionOf({ session, call }: Selection): readonly Call[] {
  const earlier = session.calls.slice(0, session.calls.indexOf(call));
  const last = earlier.findLastIndex((each) => hasAccess(each, 'begin') || hasAccess(each, 'end'));
  const isOpen = earlier[last]?.accesses.findLast(({ kind }) => kind === 'begin' || kind === 'end')?.kind === 'begin';
  return [...earlier.slice(isOpen ? last : last + 1), call];
}

/** Returns the tables or keys of a call. A COMMIT or ROLLBACK has the tables that its transaction wrote or locked. */
export function targetsOf(selection: Selection): Targets {
  const targetsIn = (accesses: readonly Access[]): Target[] =>
    accesses.flatMap((access) => ('target' in access ? [access.target] : []));
  const own = targetsIn(selection.call.accesses);
  if (own.length > 0 || !hasAccess(selection.call, 'end')) return targetSet(own);
  const changes = transactionOf(selection).flatMap(({ accesses }) => accesses.filter(({ kind }) => kind !== 'read'));
  return targetSet(targetsIn(changes));
}

/** The window runs from the BEGIN, or else from the request's first call on these targets, to the end of the call. */
export function windowOf(selection: Selection, targets: Targets): Period {
  const { session, call } = selection;
  const [begin] = transactionOf(selection).filter((each) => hasAccess(each, 'begin'));
  const first = begin ?? session.calls.find(({ accesses }) => accesses.some((access) => isOn(access, targets)))!;
  return { from: first.from, to: call.to };
}

/** An ORM reads first, and opens a transaction only to save. So a write can overwrite what was written since that read. */
function readBeforeSaving({ session, call }: Selection, targets: Targets): Call | undefined {
  const saves = hasAccess(call, 'write') || hasAccess(call, 'end');
  return saves ? session.calls.find((each) => hasAccess(each, 'read', targets)) : undefined;
}

/**
 * Returns the list of a call, most relevant first: the open writes, the later writes by requests that had read the
 * target, and the last writers of a key that the call reads. A write whose transaction has no recorded end comes last,
 * because it may not have been open.
 */
export function* writersOf(selection: Selection, targets: Targets): Generator<void, Match[]> {
  const { call, store } = selection;
  const readFrom = readBeforeSaving(selection, targets)?.from ?? Infinity;
  const window = { from: Math.min(windowOf(selection, targets).from, readFrom), to: call.to };
  const writes = yield* openWritesOf(selection, targets, window);
  const isWrite = hasAccess(call, 'write', targets);
  const nearestFirst = overlapping(writes, window, call);
  const open = isDeadlocked(call) ? inDeadlockOrder(nearestFirst, call) : nearestFirst;
  return onePerRequest([
    ...open.filter(({ hasNoEnd }) => !hasNoEnd),
    ...(isWrite ? laterWrites(writes, call) : []),
    ...(store.isKeyValue && !isWrite ? yield* lastWriters(selection, targets) : []),
    ...open.filter(({ hasNoEnd }) => hasNoEnd),
  ]).map((match) => ({ ...match, followsRead: readFrom < match.to && match.to < call.from }));
}

export function isDeadlocked({ span }: Call): boolean {
  return DEADLOCK.test(errorText(span, []) ?? '');
}

/** Returns the writes that overlap a period. The end that is nearest to the end of the call comes first. */
export function overlapping(writes: readonly OpenWrite[], period: Period, call: Call): (OpenWrite & Match)[] {
  return writes
    .filter((write) => overlapMargin(write, period) > 0)
    .map((write) => ({ ...write, marginNs: overlapMargin(write, period) }))
    .sort((a, b) => Math.abs(a.to - call.to) - Math.abs(b.to - call.to) || a.from - b.from);
}

/** Returns the writes on the targets by the other requests that ran during a period. */
export function* openWritesOf(selection: Selection, targets: Targets, period: Period): Generator<void, OpenWrite[]> {
  const found: OpenWrite[] = [];
  const concurrent = yield* tracesDuring(selection, period);
  const recordsTransactions = createTransactionTest([...concurrent, ...sampleOf(selection.traces)]);
  for (const [n, trace] of concurrent.entries()) {
    if (n % PARSED_PER_SLICE === PARSED_PER_SLICE - 1) yield;
    for (const session of selection.sessionsOf(trace.spans)) {
      for (const write of writesOn(session, targets)) {
        const { call, label, from, readFrom } = write;
        const { span } = call;
        const mayBeInTransaction =
          write.transaction === 'none' && isSql(span, selection) && !(yield* recordsTransactions(span.process));
        const isAssumed = mayBeInTransaction || write.transaction === 'unended';
        const to = isAssumed ? Math.max(write.to, session.end) : write.to;
        const hasNoEnd = to === Infinity || write.transaction === 'unended';
        const relation = isAssumed ? 'maybe-open-write' : 'open-write';
        found.push({ trace, session, call, label, from, to, readFrom, hasNoEnd, relation });
      }
    }
  }
  return found;
}

function writesOn({ writes }: Session, targets: Targets): (Write & Pick<Match, 'label'>)[] {
  return writes.flatMap((write) => {
    const label = write.accesses.find(({ target }) => targets.has(target))?.label;
    return label === undefined ? [] : { label, ...write };
  });
}

function isSql(span: Span, { store }: Selection): boolean {
  return !store.isKeyValue && !isDocumentQuery(factsOf(span).db?.query ?? '');
}

/** Returns evenly spaced traces. A transaction that the sample misses only weakens a line to “may have had”. */
function sampleOf(traces: readonly ListedTrace[]): readonly ListedTrace[] {
  const length = Math.min(traces.length, MAX_SAMPLED_TRACES);
  return Array.from({ length }, (_, n) => traces[Math.floor((n * traces.length) / length)]!);
}

/** Returns a test of whether any trace has a BEGIN, COMMIT or ROLLBACK of a process. An ORM often records none. */
function createTransactionTest(traces: readonly ListedTrace[]): (process: Process) => Generator<void, boolean> {
  const recording: Process[] = [];
  let next = 0;
  const isKnown = (process: Process): boolean => recording.some((each) => isSameProcess(each, process));
  return function* recordsTransactions(process) {
    if (isKnown(process)) return true;
    while (next < traces.length) {
      if (next % TRACES_PER_SLICE === TRACES_PER_SLICE - 1) yield;
      const knownCount = recording.length;
      for (const span of traces[next++]!.spans)
        if (controlsTransaction(span) && !isKnown(span.process)) recording.push(span.process);
      if (recording.length > knownCount && isKnown(process)) return true;
    }
    return false;
  };
}

function controlsTransaction(span: Span): boolean {
  const { part, db } = factsOf(span);
  if (db === undefined) return false;
  if (db.transactionEnds.length > 0) return true;
  if (part === undefined && !MAY_END_TRANSACTION.test(db.query ?? '')) return false;
  return accessesOf(span, storeOf(span)).all.some(({ kind }) => kind === 'begin' || kind === 'end');
}

/** Returns the writes that follow the call, by requests that had read the same target before the call ended. */
function laterWrites(writes: readonly OpenWrite[], selected: Call): Match[] {
  return writes
    .flatMap((write): Match[] => {
      const { call, readFrom } = write;
      if (readFrom >= selected.to || call.from < selected.to) return [];
      const marginNs = Math.min(selected.to - readFrom, call.to - selected.from);
      return [{ ...write, to: call.to, relation: 'later-write', marginNs }];
    })
    .sort((a, b) => a.from - b.from);
}

/** Returns the last two requests that wrote a key before a read of it, latest first. */
function* lastWriters(selection: Selection, targets: Targets): Generator<void, Match[]> {
  const { traces, isOwn, call, sessionsOf } = selection;
  const isSearchable = targets.all.length <= MAX_SEARCHED_KEYS;
  const mayWrite = (span: Span): boolean => {
    const query = span.start !== undefined && span.start <= call.from ? factsOf(span).db?.query : undefined;
    return query !== undefined && (!isSearchable || targets.all.some(({ id }) => query.includes(id)));
  };
  let last: Match[] = [];
  for (const [n, trace] of traces.entries()) {
    if (n % TRACES_PER_SLICE === TRACES_PER_SLICE - 1) yield;
    const oldest = last[LAST_WRITERS - 1]?.to ?? -Infinity;
    if (!trace.spans.some((span) => span.end! >= oldest && mayWrite(span)) || isOwn(trace)) continue;
    const matches = sessionsOf(trace.spans).flatMap((session) =>
      writesOn(session, targets)
        .filter(({ to }) => to <= call.from)
        .map((write): Match => ({
          ...write,
          trace,
          session,
          relation: 'earlier-write',
          marginNs: call.to - write.from,
        })),
    );
    last = onePerRequest([...last, ...matches].sort((a, b) => b.to - a.to)).slice(0, LAST_WRITERS);
  }
  return last;
}
