/**
 * Checks two session guarantees: read-your-writes and monotonic reads. The version of a value is its position in the
 * leader's log. Each read is checked once, when it returns.
 */
import { indexBy } from '../../base/structures/list-index';
import type { Monitor, OperationView, WorldView } from '../../kernel/api/model';
import { byWrite, findLastPosition } from './log';

interface Entry {
  readonly write: number;
  readonly key: string;
  readonly value: string;
}

/** An operation of one user on one key, with the version that it wrote or read. */
interface Observation {
  readonly operation: OperationView;
  readonly version: number;
  /** Highest version of this observation and all earlier ones. */
  readonly maxVersion: number;
}

/** A read that returned an older version than an earlier operation of the same user. */
type StaleRead = { readonly read: OperationView; readonly before: OperationView };

/** Joins two strings into a map key. The length prefix keeps different pairs distinct. */
const pairKey = (a: string, b: string): string => `${a.length}:${a}${b}`;
const keyOf = (operation: OperationView): string => (operation.args as { readonly key: string }).key;
const byKeyAndValue = indexBy(({ key, value }: Entry) => pairKey(key, value));

/** A compare-and-set is a write if it succeeds. */
function accessOf({ name, result }: OperationView): string {
  return name === 'cas' && result === true ? 'put' : name;
}

/** Returns the log position of the value that an operation wrote or read, or 0 if the log does not have it. */
export function versionOf(log: readonly Entry[], operation: OperationView): number {
  if (accessOf(operation) === 'put') return byWrite.lastPosition(log, operation.id);
  if (typeof operation.result !== 'string') return 0;
  return byKeyAndValue.lastPosition(log, pairKey(keyOf(operation), operation.result));
}

/**
 * Builds a function that finds a `get` that has just returned an older version than an earlier operation of the same
 * user. `earlier` is `put` for read-your-writes and `get` for monotonic reads. `userOf` maps a client to its user.
 */
export function staleReadFinder(
  earlier: 'put' | 'get',
  logOf: (view: WorldView) => readonly Entry[],
  userOf: (client: string) => string = (client) => client,
): (view: WorldView) => StaleRead | undefined {
  const monitor: Monitor<{ readonly sessions: Map<string, Observation[]>; latest?: StaleRead }> = {
    init: () => ({ sessions: new Map() }),
    onReturn(state, { operation }, view) {
      const { status, client } = operation;
      const access = accessOf(operation);
      if (status !== 'ok' || (access !== 'get' && access !== earlier)) return;
      const id = pairKey(userOf(client), keyOf(operation));
      let session = state.sessions.get(id);
      if (session === undefined) state.sessions.set(id, (session = []));
      const version = versionOf(logOf(view), operation);
      // If several stale reads return at the same time, the first one is reported.
      if (access === 'get' && state.latest?.read.returnedUs !== operation.returnedUs) {
        const before = firstWithNewerVersion(session, operation, version);
        if (before !== undefined) state.latest = { read: operation, before };
      }
      if (access === earlier)
        session.push({ operation, version, maxVersion: Math.max(version, session.at(-1)?.maxVersion ?? 0) });
    },
  };
  return (view) => {
    const { latest } = view.observe(monitor);
    return latest?.read.returnedUs === view.nowUs ? latest : undefined;
  };
}

/** Returns the first operation that observed a newer version and returned before the read started. */
function firstWithNewerVersion(
  session: readonly Observation[],
  read: OperationView,
  version: number,
): OperationView | undefined {
  const count = findLastPosition(session, ({ operation }) => operation.returnedUs! <= read.invokedUs);
  if (count === 0 || session[count - 1]!.maxVersion <= version) return undefined;
  return session
    .slice(0, count)
    .filter((observation) => observation.version > version)
    .reduce((a, b) => (b.operation.id < a.operation.id ? b : a)).operation;
}
