/** Selects the spans of the counted trace. It has all traces that any link connects, except the link of a vendor. */
import { addTo } from '../../base/structures/collections';
import { createHiddenField } from '../../base/structures/hidden-field';
import { NO_LINKS } from '../../spans/span';
import type { Span, SpanKind } from '../../spans/span';

const kindsWithoutLinks = createHiddenField<Span, SpanKind>();

/** Marks a span whose links come from the format of a vendor. */
export function noteKindWithoutLinks(span: Span, kind: SpanKind): void {
  kindsWithoutLinks.set(span, kind);
}

/** Returns the spans of each group that has one of `traceIds`. The traces of `current` are in the order of the file. */
export function countedGroupsOf(traceIds: Iterable<string>, current: ReadonlyMap<string, readonly Span[]>): Span[][] {
  const traces = new Map(Array.from(current, ([id, spans]) => [id, spans.map(withoutVendorLinks)]));
  const neighbours = new Map<string, string[]>();
  for (const [id, spans] of traces)
    for (const { trace: target } of spans.flatMap(({ links }) => links)) {
      if (!traces.has(target)) continue;
      addTo(neighbours, id, target);
      addTo(neighbours, target, id);
    }
  const groupOfTrace = new Map<string, Span[]>();
  for (const first of traceIds) {
    if (groupOfTrace.has(first)) continue;
    const reached = new Set([first]);
    for (const id of reached) for (const other of neighbours.get(id) ?? []) reached.add(other);
    const group: Span[] = [];
    for (const id of reached) groupOfTrace.set(id, group);
  }
  for (const [id, spans] of traces) for (const span of spans) groupOfTrace.get(id)?.push(span);
  return [...new Set(groupOfTrace.values())];
}

function withoutVendorLinks(span: Span): Span {
  const kind = kindsWithoutLinks.get(span);
  return kind === undefined ? span : { ...span, kind, links: NO_LINKS };
}
