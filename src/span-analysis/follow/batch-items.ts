/** Finds the spans that a request shares with others, because a consumer has handled their messages in one batch. */
import { addTo } from '../../base/structures/collections';
import type { Span } from '../../spans/span';

/** Returns the parent of each span of a batch. That of the batch's own span is undefined. */
export function batchParents(spans: readonly Span[]): ReadonlyMap<Span, Span | undefined> {
  const parents = new Map<Span, Span | undefined>();
  for (const span of spans)
    if (span.links.some(({ trace }) => trace !== span.links[0]!.trace)) parents.set(span, undefined);
  if (parents.size === 0) return parents;
  const children = new Map<string, Span[]>();
  for (const span of spans) if (span.parent !== undefined) addTo(children, `${span.trace} ${span.parent}`, span);
  for (const [parent] of parents)
    for (const child of children.get(`${parent.trace} ${parent.id}`) ?? [])
      if (!parents.has(child)) parents.set(child, parent);
  return parents;
}
