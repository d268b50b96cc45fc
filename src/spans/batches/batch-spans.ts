/** Recognizes a span that handles the messages of several requests, and finds its links without visiting all of them. */
import { addTo } from '../../base/structures/collections';
import { createHiddenField } from '../../base/structures/hidden-field';
import { factsOf, withFacts } from '../facts/read-facts';
import type { Link, Span } from '../span';

const linksByTrace = createHiddenField<Span, ReadonlyMap<string, readonly Link[]>>();
const recordedLinkCounts = createHiddenField<Span, number>();

/** Returns the number of messages of a span with links. A recorded count includes the messages without a trace. */
export function batchSizeOf(span: Span): number {
  // A server span links to its caller, or to the earlier requests of a session.
  if (span.links.length === 0 || span.kind === 'server') return span.links.length === 0 ? 0 : 1;
  return factsOf(span).batchSize ?? linkCountOf(span);
}

/** Returns the links of a span that lead into these traces. */
export function linksInto(span: Span, traces: ReadonlySet<string>): readonly Link[] {
  if (span.links.length === 0) return span.links;
  if (span.links.length <= traces.size) return span.links.filter(({ trace }) => traces.has(trace));
  if (linksByTrace.get(span) === undefined) {
    const index = new Map<string, Link[]>();
    for (const link of span.links) addTo(index, link.trace, link);
    linksByTrace.set(span, index);
  }
  const links: Link[] = [];
  for (const trace of traces) for (const link of linksByTrace.get(span)!.get(trace) ?? []) links.push(link);
  return links;
}

export function linksBeyond(span: Span, traces: ReadonlySet<string>): boolean {
  return linksInto(span, traces).length < linkCountOf(span);
}

/** Returns a copy of a batch that keeps its size, but has only its links into these traces. */
export function withLinksInto(span: Span, traces: ReadonlySet<string>): Span {
  const links = linksInto(span, traces);
  if (links.length === 0 || links.length === span.links.length) return span;
  const batchSize = batchSizeOf(span);
  const copy = withFacts({ ...span, links }, { ...factsOf(span), isBatch: batchSize > 1, batchSize });
  recordedLinkCounts.set(copy, linkCountOf(span));
  return copy;
}

function linkCountOf(span: Span): number {
  return recordedLinkCounts.get(span) ?? span.links.length;
}
