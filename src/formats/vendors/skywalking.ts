/**
 * Reader for SkyWalking traces. A span id is a segment and a number within it; a parent in another segment is a
 * reference.
 */
import { asJsonObject, isJsonObject, listOf, numberOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import type { Span, SpanKind } from '../../spans/span';
import { flatAttributes, itemsUnder, spanWith, vendorFormat } from './spans';
import type { VendorContext } from './spans';

export const skywalking = vendorFormat({
  id: 'skywalking',
  title: 'SkyWalking trace',
  name: 'SkyWalking',
  itemsIn: (values) => itemsUnder(values, ['data', 'trace', 'queryTrace', 'spans']),
  isRecord: (span) =>
    span['segmentId'] !== undefined && span['spanId'] !== undefined && span['endpointName'] !== undefined,
  knownKeys: ['tags'],
  converter: (context) => (span) => [spanOf(span, context)],
});

function spanOf(span: JsonObject, { origin, process }: VendorContext): Span {
  const segment = stringOf(span['segmentId']);
  const [reference] = listOf(span['refs']).filter(isJsonObject);
  const localParent = numberOf(span['parentSpanId']) ?? -1;
  const isQueue = span['layer'] === 'MQ';
  const kind: SpanKind =
    span['type'] === 'Entry'
      ? isQueue
        ? 'consumer'
        : 'server'
      : span['type'] === 'Exit'
        ? isQueue
          ? 'producer'
          : 'client'
        : 'internal';
  const tags = fieldsOf(span['tags']);
  const notes = listOf(span['logs']).map((log) => {
    const fields = flatAttributes(fieldsOf(asJsonObject(log)['data']));
    return { at: origin.read(asJsonObject(log)['time'], 'ms'), text: stringOf(fields['event']) ?? 'log', fields };
  });
  const failed = span['isError'] === true;
  return spanWith({
    trace: stringOf(span['traceId']) ?? '',
    id: `${segment} ${stringOf(span['spanId'])}`,
    parent:
      localParent >= 0
        ? `${segment} ${localParent}`
        : reference && `${stringOf(reference['parentSegmentId'])} ${stringOf(reference['parentSpanId'])}`,
    kind,
    name: stringOf(span['endpointName']) ?? '',
    start: origin.read(span['startTime'], 'ms'),
    end: origin.read(span['endTime'], 'ms'),
    process: process(stringOf(span['serviceCode']) ?? '', stringOf(span['serviceInstanceName'])),
    peer: span['type'] === 'Exit' ? stringOf(span['peer']) : undefined,
    attributes: flatAttributes(tags, {
      'http.status_code': tags['http.status_code'] ?? tags['status_code'],
      'url.full': kind === 'client' ? tags['url'] : undefined,
    }),
    notes,
    failed,
    message: failed ? notes.map(({ fields }) => stringOf(fields['message'])).find(Boolean) : undefined,
  });
}

function fieldsOf(pairs: unknown): JsonObject {
  return Object.fromEntries(
    listOf(pairs)
      .map(asJsonObject)
      .map(({ key, value }) => [stringOf(key) ?? '', stringOf(value) ?? '']),
  );
}
