/** Merges Zipkin's fragments: records without a time that add tags or annotations to a span that was sent separately. */
import { addTo } from '../../base/structures/collections';
import type { MutableSpan, Span } from '../../spans/span';

/** Adds each fragment to the span of its service with the same ID, and returns the merged fragments. */
export function mergeFragments(spans: readonly MutableSpan[]): ReadonlySet<unknown> {
  const merged = new Set<Span>();
  const fragments = new Map<string, Span[]>();
  for (const span of spans) if (span.start === undefined) addTo(fragments, keyOf(span, span.kind), span);
  if (fragments.size === 0) return merged;
  for (const span of spans.filter(({ start }) => start !== undefined)) {
    // A record without a kind is read as internal.
    for (const key of [keyOf(span, span.kind), keyOf(span, 'internal')]) {
      const own = fragments.get(key) ?? [];
      fragments.delete(key);
      if (own.length > 0) mergeInto(span, own);
      for (const fragment of own) merged.add(fragment);
    }
  }
  return merged;
}

function mergeInto(span: MutableSpan, fragments: readonly Span[]): void {
  const records = [...fragments, span];
  span.attributes = Object.fromEntries(records.flatMap(({ attributes }) => Object.entries(attributes)));
  span.notes = records.flatMap(({ notes }) => notes);
  for (const { name, parent, peer, failed, message } of fragments) {
    span.name ||= name;
    span.parent ??= parent;
    span.peer ??= peer;
    span.failed ||= failed;
    span.message ??= message;
  }
}

function keyOf({ trace, id, process }: Span, kind: Span['kind']): string {
  return `${trace} ${id} ${kind} ${process.service}`;
}
