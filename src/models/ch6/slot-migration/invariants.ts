/** Invariants of every key after any number of migrations. */
import type { Invariant, WorldView } from '../../../kernel/api/model';
import { parsePairs } from '../../parts/pairs';
import { slotOf } from './state';
import type { NodeState, Operations, Params } from './state';

/**
 * Returns the highest total of each key on any node that serves it. During a migration two nodes have the key, and the newer total counts.
 */
function storedTotals(view: WorldView): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  const params = view.params as Params;
  const nodes = view.byRole('node');
  for (const { id, state } of nodes) {
    const { items, map, arriving } = state as NodeState;
    for (const [key, { total }] of Object.entries(items)) {
      const slot = slotOf(key, params);
      const isServed = !params.redirect || (map[slot] ?? nodes[0]!.id) === id || arriving.includes(slot);
      if (isServed) found.set(key, Math.max(found.get(key) ?? -Infinity, total));
    }
  }
  return found;
}

/** Returns each key's initial total plus the amounts of the `add` operations whose status matches. */
function expectedTotals(
  view: WorldView,
  matches: (status: string | undefined) => boolean,
): ReadonlyMap<string, number> {
  const sum = new Map([...parsePairs((view.params as Params).stock)].map(([key, total]) => [key, Number(total) || 0]));
  for (const { name, status, args } of view.operations) {
    if (name !== 'add' || !matches(status)) continue;
    const { key, amount } = args as Operations['add'];
    sum.set(key, (sum.get(key) ?? 0) + amount);
  }
  return sum;
}

const lastChanges = (view: WorldView): number[] =>
  view.byRole('node').flatMap(({ id }) => view.changes(id, 'items').slice(-1));

const nothingLost: Invariant = {
  id: 'nothing-lost',
  isDurability: true,
  summary: 'No acknowledged write is lost.',
  held: 'no acknowledged write is lost',
  failure: 'an acknowledged write is lost',
  see: 'ch6/request-routing#slot-migration',
  when: 'end',
  check(view) {
    const actual = storedTotals(view);
    for (const [key, min] of expectedTotals(view, (status) => status === 'ok')) {
      if ((actual.get(key) ?? 0) < min)
        return {
          detail: `there should be ${min} ${key}, and there are ${actual.get(key) ?? 0}`,
          text: `there should be ${min} ${key}, but there are ${actual.get(key) ?? 0}`,
          events: lastChanges(view),
        };
    }
    return undefined;
  },
};

const servedOnce: Invariant = {
  id: 'served-once',
  summary: 'No write is applied twice.',
  failure: 'a write is applied twice',
  see: 'ch6/request-routing#deduplication-during-a-migration',
  when: 'end',
  check(view) {
    const actual = storedTotals(view);
    // An operation without a response may have taken effect, but at most once.
    for (const [key, max] of expectedTotals(view, (status) => status !== 'fail')) {
      if ((actual.get(key) ?? 0) > max)
        return {
          detail: `there should be ${max} ${key}, and there are ${actual.get(key)!}`,
          text: `there should be ${max} ${key}, but there are ${actual.get(key)!}`,
          events: lastChanges(view),
        };
    }
    return undefined;
  },
};

const isMigrating = (view: WorldView): boolean =>
  view.byRole('node').some(({ state }) => (state as NodeState).moving !== null);

const keyOnOneNode: Invariant = {
  id: 'key-has-one-home',
  summary: 'After all migrations, each key is on only one node.',
  failure: 'a key is on two nodes',
  see: 'ch6/request-routing#stale-partition-maps',
  when: 'end',
  check(view) {
    if (isMigrating(view)) return undefined;
    const nodes = view.byRole('node').map(({ id, state }) => ({ id, ...(state as NodeState) }));
    for (const one of nodes) {
      for (const key of Object.keys(one.items)) {
        const other = nodes.find(({ id, items }) => id !== one.id && items[key] !== undefined);
        if (other !== undefined)
          return {
            detail: `${key} are on ${one.id} and on ${other.id}`,
            events: [view.changes(one.id, 'items').at(-1)!, view.changes(other.id, 'items').at(-1)!],
          };
      }
    }
    return undefined;
  },
  skipped: (view) => (isMigrating(view) ? 'a migration has not finished' : undefined),
};

export const invariants: readonly Invariant[] = [nothingLost, servedOnce, keyOnOneNode];
