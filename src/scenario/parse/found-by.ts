/**
 * Implements `foundBy`, in which a counterexample records its search. It has the searched scenario's values of the keys
 * that shrinking can change. The code, its parameters and the expectations are those of the counterexample.
 * Its own `expect` adds the expectations that only the search can judge.
 */
import { entryAt, valueAt } from './yaml-tree';
import type { Entry, MapTree, Tree } from './yaml-tree';

export const SEARCH_KEYS: readonly string[] = ['explore', 'seed', 'nodes', 'network', 'workload', 'faults', 'until'];
/** These keys can refer to the faults and events of the counterexample. */
const ABOUT_THE_RUN = ['about', 'controls', 'notes', 'verdict', 'panels', 'vary'];

/** Returns the scenario that was searched, or `root` if it has no `foundBy`. */
export function searchedTree(root: MapTree): MapTree {
  const search = valueAt(root, 'foundBy');
  if (search?.kind !== 'map') return root;
  const shared = root.entries.filter(({ key }) => !SEARCH_KEYS.includes(key) && !ABOUT_THE_RUN.includes(key));
  const setup = search.entries.filter(({ key }) => key !== 'expect');
  // The result has no `expect` in its `foundBy`, so that a second call does not add those expectations again.
  const kept = shared.map((entry) =>
    entry.key === 'foundBy' ? { ...entry, value: { ...search, entries: setup } } : entry,
  );
  return { ...root, entries: [...withExpectations(kept, entryAt(search, 'expect')), ...setup] };
}

function withExpectations(entries: readonly Entry[], added: Entry | undefined): readonly Entry[] {
  if (added?.value.kind !== 'list') return entries;
  const own = entries.find(({ key }) => key === 'expect');
  const items = [...(own?.value.kind === 'list' ? own.value.items : []), ...added.value.items];
  return [...entries.filter((entry) => entry !== own), { ...added, value: { ...added.value, items } }];
}

/** Returns where a file has a setting of its search. */
export function searchKeyPath(root: Tree | undefined, path: readonly string[]): readonly string[] {
  return entryAt(root, 'foundBy') !== undefined && SEARCH_KEYS.includes(path[0]!) ? ['foundBy', ...path] : path;
}
