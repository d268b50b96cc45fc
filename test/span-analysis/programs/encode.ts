/** Writes the spans of a program as a file. */
import type { Spelling } from './program';
import type { RecordedSpan } from './recorder';

const TRACE = '7c1e5a90b3d24f6688aa01f2c3d4e5f6';
const KINDS = ['', 'internal', 'server', 'client', 'producer', 'consumer'];
/** The start of each request: 2026-03-02T10:00:00Z. */
const START_US = 1_772_445_600_000_000;

const us = (ms: number): number => START_US + Math.round(ms * 1000);

export function encode(spans: readonly RecordedSpan[], { format, errors }: Spelling): string {
  // Exporters send a span when it ends.
  const sent = spans.toSorted((a, b) => a.end - b.end);
  return JSON.stringify({ otlp, jaeger, zipkin }[format](sent, errors));
}

function otlp(spans: readonly RecordedSpan[], errors: Spelling['errors']): unknown {
  const pairs = (fields: object): object[] =>
    Object.entries(fields).map(([key, value]) => ({
      key,
      value: typeof value === 'number' ? { intValue: String(value) } : { stringValue: value },
    }));
  const resourceSpans = spans.map((recorded) => {
    const { id, parent, service, kind, name, start, end, attributes, error, scope, links = [], events = [] } = recorded;
    const exception = pairs({ 'exception.type': 'Error', 'exception.message': error });
    const span = {
      traceId: recorded.trace ?? TRACE,
      spanId: id,
      parentSpanId: parent,
      name,
      kind: KINDS.indexOf(kind),
      startTimeUnixNano: `${us(start)}000`,
      endTimeUnixNano: `${us(end)}000`,
      attributes: pairs(attributes),
      events: [
        ...events.map((event) => ({
          timeUnixNano: `${us(event.at)}000`,
          name: event.name,
          attributes: pairs(event.fields ?? {}),
        })),
        ...(error && errors !== 'status'
          ? [{ timeUnixNano: `${us(end)}000`, name: 'exception', attributes: exception }]
          : []),
      ],
      links: links.map((link) => ({
        traceId: link.trace ?? TRACE,
        spanId: link.id,
        attributes: link.attributes && pairs(link.attributes),
      })),
      status: error === undefined ? {} : { code: 2, message: errors === 'event' ? '' : error },
    };
    const instance = recorded.instance === undefined ? {} : { 'service.instance.id': recorded.instance };
    return {
      resource: { attributes: pairs({ 'service.name': service, ...instance }) },
      scopeSpans: [{ scope: { name: scope }, spans: [span] }],
    };
  });
  return { resourceSpans };
}

function jaeger(spans: readonly RecordedSpan[], errors: Spelling['errors']): unknown {
  const tags = (fields: object): object[] => Object.entries(fields).map(([key, value]) => ({ key, value }));
  const encoded = spans.map(({ id, parent, service, kind, name, start, end, attributes, error, follows }) => ({
    traceID: TRACE,
    spanID: id,
    processID: service,
    operationName: name,
    references:
      parent === undefined ? [] : [{ refType: follows ? 'FOLLOWS_FROM' : 'CHILD_OF', traceID: TRACE, spanID: parent }],
    startTime: us(start),
    duration: us(end) - us(start),
    tags: tags({
      ...attributes,
      'span.kind': kind,
      ...(error !== undefined && { error: true }),
      ...(error && errors !== 'event' && { 'otel.status_description': error }),
    }),
    logs:
      error && errors !== 'status' ? [{ timestamp: us(end), fields: tags({ event: 'error', message: error }) }] : [],
  }));
  const processes = Object.fromEntries(spans.map(({ service }) => [service, { serviceName: service }]));
  return { data: [{ traceID: TRACE, processes, spans: encoded }] };
}

function zipkin(spans: readonly RecordedSpan[]): unknown {
  return spans.map(({ id, parent, service, kind, name, start, end, attributes, error }) => ({
    traceId: TRACE,
    id,
    parentId: parent,
    name: name.toLowerCase(),
    kind: kind === 'internal' ? undefined : kind.toUpperCase(),
    timestamp: us(start),
    duration: us(end) - us(start),
    localEndpoint: { serviceName: service },
    tags: { ...Object.fromEntries(Object.entries(attributes).map(([key, value]) => [key, String(value)])), error },
  }));
}
