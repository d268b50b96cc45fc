/** The part of a very large batch that is shown with one of its requests: the spans of its message, and some failures. */
import { addTo } from '../../base/structures/collections';
import type { Span } from '../span';
import { hasFailed } from '../span-error';
import { batchSizeOf, withLinksInto } from './batch-spans';

type BatchOutline = (traces: ReadonlySet<string>) => readonly Span[];

const MAX_FAILURES = 10;
/** The work for one message. A deeper or wider subtree is cut. */
const MAX_MESSAGE_SPANS = 100;

const outlines = new WeakMap<readonly Span[], BatchOutline>();

/** `spans` are those of the batch's trace, and `traces` are the IDs of the other traces that the request is shown with. */
export function batchOutline(spans: readonly Span[], traces: ReadonlySet<string>): readonly Span[] {
  if (!outlines.has(spans)) outlines.set(spans, createBatchOutline(spans));
  return outlines.get(spans)!(traces);
}

function createBatchOutline(spans: readonly Span[]): BatchOutline {
  const positions = new Map(spans.map((span, position) => [span, position]));
  const byId = new Map<string | undefined, Span>(spans.map((span) => [span.id, span]));
  const children = new Map<string | undefined, Span[]>();
  for (const span of spans) addTo(children, span.parent, span);
  const linking = new Map<string, Span[]>();
  for (const span of spans) for (const { trace } of span.links) addTo(linking, trace, span);
  const failures = spans.filter(hasFailed).slice(0, MAX_FAILURES);
  const workOf = (consumer: Span): Span[] => {
    const work = [consumer];
    for (const { id } of batchSizeOf(consumer) > 1 ? [] : work)
      work.push(...(children.get(id) ?? []).slice(0, MAX_MESSAGE_SPANS - work.length));
    return work;
  };
  return (traces) => {
    const consumers = new Set([...traces].flatMap((trace) => linking.get(trace) ?? []));
    const shown = new Set([...[...consumers].flatMap(workOf), ...failures]);
    for (const { parent } of shown) if (byId.has(parent)) shown.add(byId.get(parent)!);
    return [...shown].sort((a, b) => positions.get(a)! - positions.get(b)!).map((span) => withLinksInto(span, traces));
  };
}
