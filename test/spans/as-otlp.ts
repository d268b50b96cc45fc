/** Converts the spans of a test to OTLP, for a file or for the receiver. */
import type { Span } from '../../src/spans/span';

const KINDS = ['', 'internal', 'server', 'client', 'producer', 'consumer'];

/** An ID may have up to 8 characters. */
export function hexId(id: string, digits = 32): string {
  return Buffer.from(id).toString('hex').padStart(digits, '0');
}

export function asOtlp(spans: readonly Span[]): object {
  const time = (ns = 0): string => String(1_790_000_000_000_000_000n + BigInt(ns));
  const listed = (fields: object): object[] =>
    Object.entries(fields).map(([key, value]) => ({ key, value: { stringValue: String(value) } }));
  return {
    resourceSpans: spans.map((span) => ({
      resource: { attributes: listed({ 'service.name': span.process.service }) },
      scopeSpans: [
        {
          spans: [
            {
              traceId: hexId(span.trace),
              spanId: hexId(span.id, 16),
              parentSpanId: span.parent && hexId(span.parent, 16),
              name: span.name,
              kind: KINDS.indexOf(span.kind),
              startTimeUnixNano: time(span.start),
              endTimeUnixNano: time(span.end),
              attributes: listed(span.attributes),
              links: span.links.map(({ trace, id }) => ({ traceId: hexId(trace), spanId: hexId(id, 16) })),
              status: span.failed ? { code: 2, message: span.message } : {},
            },
          ],
        },
      ],
    })),
  };
}

export function asOtlpFile(spans: readonly Span[]): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(asOtlp(spans)));
}
