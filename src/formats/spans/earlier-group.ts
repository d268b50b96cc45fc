/** Releases up to 0.14.0 showed all traces together that any link connects. Their notes and links count those spans. */
import { addTo } from '../../base/structures/collections';
import { createHiddenField } from '../../base/structures/hidden-field';
import { NO_LINKS } from '../../spans/span';
import type { Span, SpanKind } from '../../spans/span';

const kindsWithoutLinks = createHiddenField<Span, SpanKind>();

/** Marks a span whose links such a release did not read. */
export function noteKindWithoutLinks(span: Span, kind: SpanKind): void {
  kindsWithoutLinks.set(span, kind);
}

/** Returns the spans that such a release showed with a trace. `traces` are in the order of the file. */
export function earlierGroupOf(trace: string, current: ReadonlyMap<string, readonly Span[]>): Span[] {
  const traces = new Map(Array.from(current, ([id, spans]) => [id, spans.map(asReadEarlier)]));
  const neighbours = new Map<string, string[]>();
  for (const [id, spans] of traces)
    for (const { trace: target } of spans.flatMap(({ links }) => links)) {
      if (!traces.has(target)) continue;
      addTo(neighbours, id, target);
      addTo(neighbours, target, id);
    }
  const reached = new Set([trace]);
  for (const id of reached) for (const other of neighbours.get(id) ?? []) reached.add(other);
  return [...traces].flatMap(([id, spans]) => (reached.has(id) ? spans : []));
}

function asReadEarlier(span: Span): Span {
  const kind = kindsWithoutLinks.get(span);
  return kind === undefined ? span : { ...span, kind, links: NO_LINKS };
}
