/** Finds the requests that filled the cache keys of other requests. A cached value often comes from another user's request. */
import { factsOf } from '../../spans/facts/read-facts';
import { keyMentions } from '../../spans/identifiers/statement-mentions';
import { rootOf } from '../../spans/trace-groups';
import { accessesOf } from '../overlaps/access';
import { isSameStore, storeOf } from '../overlaps/store';
import type { ListedTrace } from '../trace-list';
import { inStartOrder } from './identifier-index';
import type { IdentifierIndex } from './identifier-index';
import { storeUses } from './store-uses';
import type { StoreUse } from './store-uses';

/** Finding the requests of a key visits all requests. */
const MAX_KEYS = 8;
/** The latest write is rarely that of a request that started before this many other writers. */
const MAX_COMPARED_WRITERS = 8;

/**
 * For each key that `requests` read or delete, takes the request that set it last, among those that had started by
 * then. Only a delete counts a later write, which is how a stale value returns. The result omits `requests`.
 */
export function keyWritersOf(requests: readonly ListedTrace[], index: IdentifierIndex): ListedTrace[] {
  const uses = requests
    .flatMap(storeUses)
    .filter(({ store, effect }) => store.isKeyValue && (effect === 'read' || effect === 'delete'))
    .sort((a, b) => Number(b.effect === 'delete') - Number(a.effect === 'delete'));
  const writers = new Set<ListedTrace>();
  for (const key of [...new Set(uses.map(({ target }) => target.id))].slice(0, MAX_KEYS)) {
    const identifier = keyMentions(key).findLast(({ place }) => place !== 'guess');
    if (identifier === undefined) continue;
    const users = index.kindsOfValue(identifier.value).get(index.kindName(identifier.kind)) ?? [];
    const candidates = inStartOrder(users.filter((request) => writesKey(request, key)));
    for (const use of uses.filter(({ target }) => target.id === key)) {
      const writer = lastWriter(use, candidates);
      if (writer !== undefined) writers.add(writer);
    }
  }
  const own = new Set(requests.map(({ summary }) => summary.trace));
  return inStartOrder([...writers].filter(({ summary }) => !own.has(summary.trace)));
}

/** A fast test that precedes `storeUses`, because a key can have thousands of readers. */
function writesKey({ spans }: ListedTrace, key: string): boolean {
  return spans.some((span) => {
    const { db } = factsOf(span);
    if (db === undefined || !(db.query ?? span.name).includes(key)) return false;
    return accessesOf(span, storeOf(span)).all.some(({ kind }) => kind === 'write');
  });
}

/** `candidates` are in the order of their start. */
function lastWriter(use: StoreUse, candidates: readonly ListedTrace[]): ListedTrace | undefined {
  const counts = ({ effect, target, store, from }: StoreUse): boolean =>
    effect === 'update' &&
    target.id === use.target.id &&
    isSameStore(store, use.store) &&
    from > use.from === (use.effect === 'delete');
  const writes = candidates
    .filter(({ spans }) => (rootOf(spans)!.start ?? 0) <= use.from)
    .slice(-MAX_COMPARED_WRITERS)
    .flatMap((request) =>
      storeUses(request)
        .filter(counts)
        .map(({ from }) => ({ request, from })),
    );
  return writes.sort((a, b) => b.from - a.from)[0]?.request;
}
