/**
 * A reference to a span with the kind or the trace ID that another reader of the same file gave it. This heading can
 * name a span that is now read as a client:
 *
 *     ## GET /orders (internal span 4900802dab581d11: start)
 */
import { sourceFormat } from '../trace/origin';
import { shortTraceId, spanKeyOf } from '../trace/span-report/event-keys';
import type { SpanId } from '../trace/span-report/event-keys';
import { explainedOf } from '../trace/span-report/explained';
import type { Trace } from '../trace/trace';
import { batchCopyIds, requestLaneIds } from './request-lanes';

const ONCE_READ_AS_ZIPKIN: ReadonlySet<string | undefined> = new Set(['rows', 'otel-objects']);
const SPAN_KINDS = ['internal', 'server', 'client', 'producer', 'consumer'];

/** Returns the key that a span has now. An unknown key stays as it is. */
export function currentSpanKey(trace: Trace, storedKey: number): number {
  const { explanation, idOf } = explainedOf(trace) ?? {};
  const keys = explanation?.keys?.spans;
  if (idOf === undefined || keys === undefined || keys.includes(storedKey)) return storedKey;
  const earlierIds = ONCE_READ_AS_ZIPKIN.has(sourceFormat(trace.header)) ? withAnyKind : withoutKind;
  const idsOf = (span: number): SpanId[] => [
    ...earlierIds(idOf(span)),
    ...requestLaneIds(explanation!, span, idOf(span)),
  ];
  const isStored = (id: SpanId): boolean => spanKeyOf(id) === storedKey;
  return (
    keys.find((_, span) => idsOf(span).some(isStored)) ??
    keys.find((_, span) => batchCopyIds(explanation!, idOf(span)).some(isStored)) ??
    storedKey
  );
}

/** The reader of rows finds no kind in the spans of most other formats. Some consumers are servers without their links. */
function withoutKind(id: SpanId): SpanId[] {
  return (id.kind === 'consumer' ? ['internal', 'server'] : ['internal']).map((kind) => ({ ...id, kind }));
}

/** The reader for Zipkin shortens the trace ID, and has other numbers for the kinds. */
function withAnyKind(id: SpanId): SpanId[] {
  return SPAN_KINDS.flatMap((kind) => [id.trace, shortTraceId(id.trace)].map((trace) => ({ ...id, trace, kind })));
}
