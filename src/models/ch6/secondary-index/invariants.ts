/** Compares the result of each query with the writes that the clients have made. */
import { addTo } from '../../../base/structures/collections';
import type { Finding, Invariant, Monitor, OperationView } from '../../../kernel/api/model';
import { parsePairs } from '../../parts/pairs';
import type { Operations, Params } from './state';

/** A write, with the events of its call and its acknowledgement. Initial data precedes all events. */
interface Write {
  readonly term: string;
  readonly invoke: number;
  acknowledged: number;
}
const BEFORE_START = -1;

interface History {
  writes?: Map<string, Write[]>;
  finding?: Finding;
}

const history: Monitor<History> = {
  init: () => ({}),
  onInvoke(state, { name, args, invoke }, view) {
    state.writes ??= initialWrites(view.params as Params);
    if (name !== 'put') return;
    const { key, term } = args as Operations['put'];
    addTo(state.writes, key, { term, invoke, acknowledged: Infinity });
  },
  onReturn(state, { operation, event }) {
    if (operation.status !== 'ok') return;
    if (operation.name === 'query') {
      state.finding ??= findStaleEntry(operation, state.writes!);
      return;
    }
    const writes = state.writes!.get((operation.args as Operations['put']).key)!;
    writes.findLast(({ invoke }) => invoke === operation.invoke)!.acknowledged = event;
  },
};

function initialWrites({ data }: Params): Map<string, Write[]> {
  return new Map(
    [...parsePairs(data)].map(([key, term]) => [key, [{ term, invoke: BEFORE_START, acknowledged: BEFORE_START }]]),
  );
}

/** A query may reflect any write of a key, unless a later write was acknowledged before the query started. */
function findStaleEntry(query: OperationView, writesByKey: ReadonlyMap<string, readonly Write[]>): Finding | undefined {
  const { term } = query.args as Operations['query'];
  const found = new Set(query.result as readonly string[]);
  for (const [key, writes] of writesByKey) {
    const latest = writes.findLast(({ acknowledged }) => acknowledged < query.invoke);
    if (latest === undefined) continue;
    const possible = writes.filter(({ acknowledged }) => acknowledged >= latest.invoke);
    if (possible.some((write) => (write.term === term) === found.has(key))) continue;
    const problem = found.has(key)
      ? `returns “${key}”, although its change to “${latest.term}”`
      : `misses “${key}”, although its write`;
    return {
      detail: `${query.client}’s query for “${term}” ${problem} was already acknowledged`,
      events: [latest.invoke, query.invoke].filter((event) => event !== BEFORE_START),
    };
  }
  return undefined;
}

export const freshQuery: Invariant = {
  id: 'fresh-query',
  summary: 'A query reflects every write that was acknowledged before it started.',
  held: 'no query misses an acknowledged write',
  condition: 'A global index must receive each update before the query.',
  failure: 'a query returns a stale result',
  see: 'ch6/secondary-indexes#asynchronous-index-updates',
  when: 'always',
  check: (view) => view.observe(history).finding,
};
