/**
 * Safety and liveness properties (Lamport 1977; Alpern and Schneider 1985), checked only on the operations as their
 * clients observed them.
 */
import type { Plain } from '../../../base/plain';
import type { Invariant, Monitor, WorldView } from '../../../kernel/api/model';
import {
  describeOp,
  invokeEvents,
  noStaleRead,
  possibleWrites,
  successfulReads,
  whenOperationsChange,
  writesOf,
} from '../../parts/register-history';
import type { RegisterOp } from '../../parts/register-history';
import { checkOnReturn } from '../../parts/returns';

/** A value with its write and the reads that returned it, and the first end and last start of these operations. */
type Cluster = {
  readonly value: Plain;
  readonly write: RegisterOp | undefined;
  readonly ops: readonly RegisterOp[];
  readonly firstEnd: number;
  readonly lastStart: number;
};

const noInventedValue: Invariant = {
  id: 'no-invented-value',
  summary: 'Safety: a read returns the initial value, or a value that a client has started to write.',
  failure: 'a read returns a value that was never written',
  see: 'ch8/system-models#node-failure-models',
  when: 'always',
  check: checkOnReturn(({ client, name, status, result, returnedUs, invoke }, view) => {
    if (name !== 'read' || status !== 'ok' || result === null) return undefined;
    const isWritten = writesOf(view, result!).some(
      (write) => write.status !== 'fail' && write.invokedUs <= returnedUs!,
    );
    return isWritten
      ? undefined
      : {
          detail: `${client} reads ${String(result)}, which nobody has written`,
          text: `${client} reads ${String(result)}, which no client has written`,
          events: [invoke],
        };
  }),
};

/**
 * The zone condition of Gibbons and Korach, "Testing Shared Memories", SIAM J. Computing 26(4), 1997. If each value is
 * written once, a history is linearizable exactly when no read ends before its write starts, and no two clusters each
 * have an operation that ends before an operation of the other starts. Values written twice are skipped.
 */
const atomic: Invariant = {
  id: 'atomic',
  summary:
    'Safety (linearizability): the operations have a total order that respects real time, in which each read returns the last written value.',
  failure: 'not linearizable',
  see: 'ch9/linearizability#linearizability-and-quorums',
  when: 'always',
  check: whenOperationsChange((view) => {
    const clusters = clustersOf(view);
    for (const { value, write, ops } of clusters) {
      const prematureRead = ops.find(
        (op) => op.op.name === 'read' && (write === undefined ? value !== null : op.to < write.from),
      );
      if (prematureRead !== undefined)
        return {
          detail: `${describeOp(prematureRead)} has no write it could come from`,
          text: `${describeOp(prematureRead)} matches no write`,
          events: invokeEvents(prematureRead),
        };
    }
    if (!hasConflict(clusters)) return undefined;
    for (const [i, one] of clusters.entries()) {
      const other = clusters
        .slice(i + 1)
        .find((each) => one.firstEnd < each.lastStart && each.firstEnd < one.lastStart);
      if (other !== undefined)
        return {
          detail: `the operations on ${String(one.value ?? 'nothing')} and those on ${String(other.value ?? 'nothing')} cannot be put in one order`,
          text: `the operations on ${String(one.value ?? 'the initial value')} and those on ${String(other.value ?? 'nothing')} are not linearizable`,
          events: invokeEvents(...one.ops, ...other.ops),
        };
    }
    return undefined;
  }),
  skipped(view) {
    const values = possibleWrites(view).map(({ value }) => value);
    return new Set(values).size < values.length ? 'a value was written more than once' : undefined;
  },
};

/**
 * Whether two clusters each have an operation that ends before one of the other starts. Sorting avoids testing all
 * pairs.
 */
function hasConflict(clusters: readonly Cluster[]): boolean {
  const byEnd = [...clusters].sort((a, b) => a.firstEnd - b.firstEnd);
  let maxStart = -Infinity;
  for (const { firstEnd, lastStart } of byEnd) {
    // Earlier clusters have no later first end, so look for one with an operation that starts after this one's.
    if (maxStart > firstEnd) return true;
    maxStart = Math.max(maxStart, lastStart);
  }
  return false;
}

function clustersOf(view: WorldView): Cluster[] {
  const byValue = new Map<Plain, { readonly sources: RegisterOp[]; readonly read: RegisterOp[] }>([
    [null, { sources: [], read: [] }],
  ]);
  for (const each of [...possibleWrites(view), ...successfulReads(view)]) {
    let group = byValue.get(each.value);
    if (group === undefined) byValue.set(each.value, (group = { sources: [], read: [] }));
    group[each.op.name === 'write' ? 'sources' : 'read'].push(each);
  }
  return [...byValue].flatMap(([value, { sources, read }]) => {
    if (sources.length > 1) return [];
    const ops = [...sources, ...read];
    // The initial value precedes all operations.
    const firstEnd = value === null ? -1 : Math.min(...ops.map(({ to }) => to));
    return [{ value, write: sources[0], ops, firstEnd, lastStart: Math.max(-1, ...ops.map(({ from }) => from)) }];
  });
}

/** The index of each node's last crash event. */
const lastCrashes: Monitor<Map<string, number>> = {
  init: () => new Map(),
  onCrash(crashes, { node, event }) {
    crashes.set(node, event);
  },
};

const operationsFinish: Invariant = {
  id: 'operations-finish',
  condition: 'An operation returns only while a quorum of the replicas is up and reachable.',
  summary:
    'Liveness: every operation returns, unless its client crashes. This is checked at the end, so the run must be long enough.',
  held: 'each operation of a running client returns',
  isLiveness: true,
  failure: 'an operation has not returned',
  see: 'ch8/system-models#safety-and-liveness',
  when: 'end',
  check(view) {
    const up = new Set(view.byRole('client').flatMap(({ id, up: isUp }) => (isUp ? [id] : [])));
    const crashes = view.observe(lastCrashes);
    // A client abandons its pending operations when it crashes.
    const open = view.operations.filter(
      ({ client, status, invoke }) => status === undefined && up.has(client) && invoke > (crashes.get(client) ?? -1),
    );
    if (open.length === 0) return undefined;
    return {
      detail: `${open.length} of ${view.operations.length} operations have not ended, the first is ${open[0]!.client}’s ${open[0]!.name}`,
      text: `${open.length} of ${view.operations.length} operations have not returned, including ${open[0]!.client}’s ${open[0]!.name}`,
      transcript: `${open.length} of ${view.operations.length} operations have not returned; the first is ${open[0]!.client}’s ${open[0]!.name}`,
      events: open.map(({ invoke }) => invoke),
    };
  },
};

export const invariants: readonly Invariant[] = [noInventedValue, noStaleRead, atomic, operationsFinish];
