/** Invariants of deterministic ordering: one execution order, a correct total, and no deadlock. */
import type { Invariant, Monitor, NodeView, WorldView } from '../../../kernel/api/model';
import { initialBalance } from './shard';
import type { Params, ShardState } from './state';

const stateOf = (shard: NodeView): ShardState => shard.state as ShardState;

function describeTransaction(view: WorldView, tx: number): string {
  const { client, name } = view.operations[tx - 1]!;
  return `${client}’s ${name}`;
}

const lastChanges = (view: WorldView, shards: readonly NodeView[], field: keyof ShardState): readonly number[] =>
  shards.flatMap(({ id }) => view.changes(id, field).slice(-1));

/** Length of a prefix of `done` that is identical on all shards. `done` only grows, so `sameOrder` can skip it. */
const commonPrefix: Monitor<{ length: number }> = {
  init: () => ({ length: 0 }),
  onState(prefix, { set }, view) {
    if (!('done' in set)) return;
    const [first, ...others] = view.byRole('shard').map((shard) => stateOf(shard).done);
    const isCommon = (i: number): boolean => i < first!.length && others.every((done) => done[i] === first![i]);
    while (isCommon(prefix.length)) prefix.length++;
  },
};

/** Compares the transactions that are in both lists, and returns the first pair at which the orders differ. */
function firstDifference(one: readonly number[], other: readonly number[]): readonly [number, number] | undefined {
  const [inOne, inOther] = [new Set(one), new Set(other)];
  const order = one.filter((tx) => inOther.has(tx));
  const otherOrder = other.filter((tx) => inOne.has(tx));
  const index = order.findIndex((tx, i) => tx !== otherOrder[i]);
  return index < 0 ? undefined : [order[index]!, otherOrder[index]!];
}

const sameOrder: Invariant = {
  id: 'same-order',
  summary: 'Any two transactions run in the same order on all shards.',
  failure: 'the shards run transactions in different orders',
  see: 'ch7/distributed-sql#deterministic-transactions',
  when: 'always',
  check(view) {
    const { length } = view.observe(commonPrefix);
    const suffixOf = (shard: NodeView): readonly number[] => stateOf(shard).done.slice(length);
    const [first, ...others] = view.byRole('shard');
    for (const other of others) {
      const difference = firstDifference(suffixOf(first!), suffixOf(other));
      if (difference === undefined) continue;
      const [tx, otherTx] = difference.map((each) => describeTransaction(view, each));
      return {
        detail: `${first!.id} runs ${tx} first, and ${other.id} ${otherTx}`,
        text: `${first!.id} runs ${tx} first, but ${other.id} starts with ${otherTx}`,
        events: lastChanges(view, [first!, other], 'done'),
      };
    }
    return undefined;
  },
};

const isPartlyExecuted = (view: WorldView): boolean =>
  new Set(view.byRole('shard').map((shard) => stateOf(shard).done.length)).size > 1;

const sumIsRight: Invariant = {
  id: 'sum-is-right',
  summary: 'A transfer preserves the total of all accounts, and `double` doubles it.',
  failure: 'the total balance is wrong',
  see: 'ch7/distributed-sql#deterministic-transactions',
  when: 'end',
  check(view) {
    const shards = view.byRole('shard');
    const { done } = stateOf(shards[0]!);
    if (isPartlyExecuted(view)) return undefined;
    let expected = shards.reduce((total, { id }) => total + initialBalance(id, view.params as Params), 0);
    for (const tx of done) if (view.operations[tx - 1]!.name === 'double') expected *= 2;
    const sum = shards.reduce((total, shard) => total + stateOf(shard).balance, 0);
    if (sum === expected) return undefined;
    return {
      detail: `there should be ${expected}, and there are ${sum}`,
      text: `the total should be ${expected}, but is ${sum}`,
      events: lastChanges(view, shards, 'balance'),
    };
  },
  skipped: (view) => (isPartlyExecuted(view) ? 'a transaction has run on only some of the shards' : undefined),
};

const noDeadlock: Invariant = {
  id: 'no-deadlock',
  condition:
    'This model resends a lost plan step or read set only when a client retries or a node restarts. A real system resends it until it is acknowledged.',
  summary: 'At the end of the run, no shard is waiting for another shard.',
  failure: 'a shard is still blocked',
  see: 'ch7/distributed-sql#deterministic-transactions',
  when: 'end',
  check(view) {
    const shards = view.byRole('shard');
    // Waiting for a shard that is down is not a deadlock.
    if (shards.some(({ up }) => !up)) return undefined;
    const blocked = shards.find((shard) => stateOf(shard).queue.length > 0);
    if (blocked === undefined) return undefined;
    return {
      detail: `${blocked.id} still waits with ${describeTransaction(view, stateOf(blocked).queue[0]!)}`,
      text: `${blocked.id} is still blocked in ${describeTransaction(view, stateOf(blocked).queue[0]!)}`,
      events: lastChanges(view, [blocked], 'queue'),
    };
  },
  skipped: (view) => (view.byRole('shard').some(({ up }) => !up) ? 'a shard is down at the end of the run' : undefined),
};

export const invariants: readonly Invariant[] = [sameOrder, sumIsRight, noDeadlock];
