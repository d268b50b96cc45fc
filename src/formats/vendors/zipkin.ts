/**
 * Reader for Zipkin v2 traces: a list of spans, a list of such lists, or the JSON mapping of its protobuf. The client
 * and server span of a call may share an id.
 */
import type { Format } from '../format';
import { firstOf, isJsonObject, listOf, asJsonObject, numberOf, plainOf, stringOf, lowerCaseOf } from '../plain';
import type { JsonObject } from '../plain';
import { createIgnoredFields } from '../responses/ignored-fields';
import { lacksOwnProcess } from '../responses/parents';
import { createResponseReader } from '../responses/reader';
import type { Records } from '../responses/reader';
import { idOf } from '../spans/ids';
import { NO_LINKS, NO_NOTES, createOrigin, isConvertedSpan } from '../../spans/span';
import type { Attributes, Origin, Process, Span, SpanKind } from '../../spans/span';
import { itemsUnder, unwrappedItems } from './spans';
import { mergeFragments } from './zipkin-fragments';

export const zipkin: Format = {
  id: 'zipkin',
  title: 'Zipkin trace',
  extensions: ['json'],
  hasSpans: true,
  read(options) {
    const origin = createOrigin();
    const processOf = createProcesses();
    const ignoredFields = createIgnoredFields('Zipkin', ['tags', 'localEndpoint']);
    const convert = (record: JsonObject): Span => ignoredFields.count(record, spanOf(record, origin, processOf));
    const revive = (item: unknown): unknown =>
      isJsonObject(item) && !isConvertedSpan(item) && isZipkin(item) ? convert(item) : item;
    function* spansOf(values: readonly unknown[], records: Records): Generator<Span> {
      const items = unwrappedItems({ itemsIn, isRecord }, values, records)
        .filter((item) => records.isComplete(item))
        .map((item) => (isJsonObject(item) && !isConvertedSpan(item) && hasIds(item) ? convert(item) : item));
      const merged = mergeFragments(items.filter(isConvertedSpan));
      for (const span of items) {
        if (merged.has(span)) records.countMerged();
        else if (isConvertedSpan(span)) yield span;
        else records.skipSpan();
      }
      ignoredFields.report(records.hole);
    }
    return createResponseReader(
      { id: 'zipkin', name: 'Zipkin', spansOf, revive, inheritsProcess: lacksOwnProcess },
      options,
    );
  },
  detect: ({ values }) => (spansIn(values.slice(0, 1)).some(isZipkin) ? 0.9 : 0),
  isDocument: (object) => spansIn([object]).some(isZipkin),
  refuse: ({ values }) =>
    spansIn(values.slice(0, 1)).some((span) => Array.isArray(span['binaryAnnotations']))
      ? 'this is version 1 of Zipkin’s format; ask the server for `/api/v2/trace/ID`'
      : undefined,
};

function isZipkin(span: JsonObject): boolean {
  return (
    hasIds(span) &&
    span['binaryAnnotations'] === undefined &&
    (isJsonObject(firstOf(span, LOCAL)) || isJsonObject(firstOf(span, REMOTE)) || hasOnlyOwnFields(span))
  );
}

/** Endpoints are optional. Without them, a span differs from the records of other formats only by what it lacks. */
function hasOnlyOwnFields(span: JsonObject): boolean {
  const start = numberOf(span['timestamp']);
  const isInOtherUnit = start === undefined || (start >= 1e9 && start < 1e14) || start >= 1e17;
  return !isInOtherUnit && Object.keys(span).every((key) => OWN_KEY.test(key));
}

function isRecord(span: JsonObject): boolean {
  return isConvertedSpan(span) || isZipkin(span);
}

function hasIds(span: JsonObject): boolean {
  return firstOf(span, TRACE_ID) !== undefined && span['id'] !== undefined;
}

/** Zipkin's index in Elasticsearch adds `timestamp_millis` and `_q`. */
const OWN_KEY =
  /^(?:(?:trace_?|parent_?)?id|kind|name|timestamp(?:_millis)?|duration|(?:local|remote)_?endpoint|annotations|tags|debug|shared|_q)$/i;
const TRACE_ID = ['traceId', 'trace_id'];
const LOCAL = ['localEndpoint', 'local_endpoint'];
const REMOTE = ['remoteEndpoint', 'remote_endpoint'];
const IP = ['ipv4', 'ipv6'];
const SERVICE = ['serviceName', 'service_name'];

function itemsIn(values: readonly unknown[]): readonly unknown[] {
  return itemsUnder(values, ['spans']);
}

function spansIn(values: readonly unknown[]): readonly JsonObject[] {
  return itemsIn(values).filter(isJsonObject);
}

function spanOf(span: JsonObject, origin: Origin, processOf: ProcessOf): Span {
  const tags = asJsonObject(span['tags']);
  const start = origin.read(span['timestamp'], 'us');
  const duration = numberOf(span['duration']);
  const annotations = listOf(span['annotations']);
  const kind = lowerCaseOf(span['kind']);
  const error = tags['error'];
  const remote = asJsonObject(firstOf(span, REMOTE));
  return {
    // The same trace id may appear with 16 digits in one span and 32 in another.
    trace: (idOf(firstOf(span, TRACE_ID), 16) ?? '').slice(-16),
    id: idOf(span['id'], 8) ?? '',
    parent: idOf(firstOf(span, ['parentId', 'parent_id']), 8),
    kind: KINDS.find((each, n) => each === kind || kind === String(n + 1)) ?? 'internal',
    name: stringOf(span['name']) ?? '',
    start,
    // Without a duration, the end time is unknown.
    end: start === undefined || duration === undefined || duration === 0 ? undefined : start + duration * 1000,
    origin,
    process: processOf(asJsonObject(firstOf(span, LOCAL)), tags),
    peer: stringOf(firstOf(remote, SERVICE)),
    attributes: attributesOf(tags, kind === 'client' ? remote : undefined),
    links: NO_LINKS,
    notes:
      annotations.length === 0
        ? NO_NOTES
        : annotations.map(asJsonObject).map((each) => ({
            at: origin.read(each['timestamp'], 'us'),
            text: stringOf(each['value']) ?? 'annotation',
            fields: {},
          })),
    failed: error !== undefined && error !== 'false',
    message: error === 'true' || error === 'false' ? undefined : stringOf(error),
  };
}

/** Converts the tags, and adds the address of a called endpoint that has no name. */
function attributesOf(tags: JsonObject, remote: JsonObject | undefined): Attributes {
  const ip = remote === undefined || firstOf(remote, SERVICE) !== undefined ? undefined : firstOf(remote, IP);
  if (ip === undefined) return plainOf(tags) as Attributes;
  return plainOf({ 'network.peer.address': ip, 'network.peer.port': remote?.['port'], ...tags }) as Attributes;
}

/** Span kinds in the order of their protobuf numbers, starting at 1. */
const KINDS: readonly SpanKind[] = ['client', 'server', 'producer', 'consumer'];

type ProcessOf = (endpoint: JsonObject, tags: JsonObject) => Process;

/** OpenTelemetry's exporters write the host of a process as tags of each span. */
function createProcesses(): ProcessOf {
  const cache = new Map<string, Process>();
  return (endpoint, tags) => {
    const service = stringOf(firstOf(endpoint, SERVICE)) ?? '';
    const [address, host] = [stringOf(firstOf(endpoint, IP)), stringOf(tags['host.name'])];
    const machine = stringOf(tags['host.id']) ?? host ?? address;
    const key = `${service} ${address} ${machine}`;
    let process = cache.get(key);
    if (process === undefined) {
      const attributes = plainOf(host === undefined ? endpoint : { ...endpoint, 'host.name': host }) as Attributes;
      cache.set(key, (process = { service, instance: address, machine, attributes }));
    }
    return process;
  };
}
