/** Invariants that make leaderless replicas execute conflicting transactions in the same order. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../kernel/api/model';
import { conflicting } from './lookup';
import { isBefore, isCommitted, isSame } from './state';
import type { ReplicaState, Timestamp } from './state';

const statesOf = (view: WorldView): readonly { readonly id: string; readonly state: ReplicaState }[] =>
  view.byRole('replica').map(({ id, state }) => ({ id, state: state as ReplicaState }));

const sameTimestamp: Invariant = {
  id: 'same-timestamp-everywhere',
  summary: 'No two replicas commit a transaction with different timestamps.',
  failure: 'a transaction commits with two timestamps',
  see: 'ch5/accord',
  when: 'end',
  check(view) {
    const firstCommits = new Map<string, { readonly id: string; readonly t: Timestamp }>();
    for (const { id, state } of statesOf(view)) {
      for (const record of Object.values(state.txns).filter(isCommitted)) {
        const other = firstCommits.get(record.txn) ?? { id, t: record.t };
        firstCommits.set(record.txn, other);
        if (!isSame(other.t, record.t))
          return {
            detail: `${id} and ${other.id} disagree on when “${record.txn}” is executed`,
            events: [id, other.id].map((node) => view.changes(node, 'txns').at(-1)!),
          };
      }
    }
    return undefined;
  },
};

/** The number of applied transactions of a replica that have been checked, and the finding for the latest of them. */
type OrderCheck = { readonly count: number; readonly finding: Finding | undefined };

/** Checks each transaction that a replica applied after the first `from` against the ones that it applied earlier. */
function checkOrder(view: WorldView, replica: string, from: number): OrderCheck {
  const { txns, applied } = statesOf(view).find(({ id }) => id === replica)!.state;
  const count = applied.length;
  for (let i = count - 1; i >= from; i--) {
    const record = txns[applied[i]!]!;
    const later = conflicting(txns, record).find(
      ({ phase, t, txn }) => phase === 'applied' && isBefore(record.t, t) && !applied.includes(txn, i),
    );
    if (later === undefined) continue;
    const detail = `${replica} applies “${record.txn}” after “${later.txn}”`;
    return { count, finding: { detail, events: view.changes(replica, 'applied').slice(-1) } };
  }
  return { count, finding: undefined };
}

/** `init` reads the current state, so the check also works without a history. */
const executionOrder: Monitor<Map<string, OrderCheck>> = {
  init: (view) => new Map(statesOf(view).map(({ id }) => [id, checkOrder(view, id, 0)])),
  onState(checks, { node, set }, view) {
    if (!('applied' in set)) return;
    const { count } = checks.get(node)!;
    const next = checkOrder(view, node, count);
    if (next.count > count) checks.set(node, next);
  },
};

const appliedInOrder: Invariant = {
  id: 'applied-in-order',
  summary: 'Every replica applies conflicting transactions in the order of their timestamps.',
  failure: 'transactions are applied out of order',
  see: 'ch5/accord',
  when: 'always',
  check: (view) => [...view.observe(executionOrder).values()].find(({ finding }) => finding !== undefined)?.finding,
};

const dependenciesComplete: Invariant = {
  id: 'dependencies-complete',
  summary: 'If two conflicting transactions are committed, the later one has the earlier one as a dependency.',
  failure: 'a transaction lacks a dependency',
  see: 'ch5/accord',
  when: 'end',
  check(view) {
    for (const { id, state } of statesOf(view)) {
      const committed = Object.values(state.txns).filter(isCommitted);
      for (const later of committed) {
        // Both lists are usually in the same order, so comparing by index avoids most searches.
        const omitted = conflicting(state.txns, later).find(
          (other, i) =>
            later.deps[i] !== other.txn &&
            isCommitted(other) &&
            isBefore(other.t, later.t) &&
            !later.deps.includes(other.txn),
        );
        if (omitted)
          return {
            detail: `“${later.txn}” does not know of “${omitted.txn}”`,
            text: `“${later.txn}” lacks the dependency “${omitted.txn}”`,
            events: view.changes(id, 'txns').slice(-1),
          };
      }
    }
    return undefined;
  },
};

export const invariants: readonly Invariant[] = [sameTimestamp, appliedInOrder, dependenciesComplete];
