/**
 * Finds the requests that have an identifier. The first search reads every span. Each request keeps its identifiers,
 * so the index of a longer list of received traces reads only the new ones.
 */
import { addTo } from '../../base/structures/collections';
import { compareTexts } from '../../spans/span-order';
import { rootOf } from '../../spans/trace-groups';
import type { Identifier } from '../../trace/identifier';
import type { ListedTrace } from '../trace-list';
import { joinedKinds } from './joined-kinds';
import { requestIdentifiers } from './request-identifiers';

export interface IdentifierIndex {
  /** All requests of the recording that can be drawn. */
  readonly requests: readonly ListedTrace[];
  /** Returns the name that a kind has after it is joined with others. */
  kindName(kind: string): string;
  /** Returns the requests that have a value, by its joined kind. */
  kindsOfValue(value: string): ReadonlyMap<string, readonly ListedTrace[]>;
  /** In the order of their start. */
  requestsOf(identifier: Identifier): ListedTrace[];
}

const SPANS_PER_SLICE = 2000;

const indexes = new WeakMap<readonly ListedTrace[], IdentifierIndex>();

export function* identifierIndex(all: readonly ListedTrace[]): Generator<void, IdentifierIndex> {
  const known = indexes.get(all);
  if (known !== undefined) return known;
  const requests = all.filter(({ summary }) => summary.analysisError === undefined);
  let work = 0;
  for (const request of requests) {
    requestIdentifiers(request);
    if ((work += request.spans.length) < SPANS_PER_SLICE) continue;
    work = 0;
    yield;
  }
  const identifiers = requests.map(requestIdentifiers);
  const names = joinedKinds(identifiers);
  const kindName = (kind: string): string => names.get(kind) ?? kind;
  const kindsOfValue = (value: string): Map<string, ListedTrace[]> => {
    const byKind = new Map<string, ListedTrace[]>();
    const certain = new Set<string>();
    for (let n = 0; n < requests.length; n++)
      for (const each of identifiers[n]!) {
        if (each.value !== value) continue;
        const kind = kindName(each.kind);
        if (!each.isGuess) certain.add(kind);
        if (byKind.get(kind)?.at(-1) !== requests[n]) addTo(byKind, kind, requests[n]!);
      }
    return new Map([...byKind].filter(([kind]) => certain.has(kind)));
  };
  const requestsOf = ({ kind, value }: Identifier): ListedTrace[] =>
    inStartOrder(kindsOfValue(value).get(kindName(kind)) ?? []);
  const index = { requests, kindName, kindsOfValue, requestsOf };
  indexes.set(all, index);
  return index;
}

export function inStartOrder(requests: readonly ListedTrace[]): ListedTrace[] {
  return requests
    .map((request) => ({ request, start: rootOf(request.spans)!.start ?? 0 }))
    .sort((a, b) => a.start - b.start || compareTexts(a.request.summary.trace, b.request.summary.trace))
    .map(({ request }) => request);
}
