/** Reader for Datadog traces: lists of spans with 64-bit numeric ids, or the response of a span search. */
import { memoize } from '../../base/structures/memoize';
import { asJsonObject, firstOf, isJsonObject, lowerCaseOf, numberOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import { lacksOwnProcess } from '../responses/parents';
import { readFacts } from '../../spans/facts/read-facts';
import { recordedFacts } from '../../spans/facts/recorded-facts';
import { textOf } from '../../spans/attributes';
import type { Attributes, Link, Origin, Span, SpanKind } from '../../spans/span';
import { linkRecords, linkTo, withLinks } from './links';
import { dateOf, flatAttributes, itemsUnder, secondsOf, spanWith, vendorFormat } from './spans';
import type { VendorContext } from './spans';

const KINDS: readonly SpanKind[] = ['client', 'server', 'producer', 'consumer', 'internal'];
const DATABASE_TYPES = /^(?:db|sql|cache|redis|memcached|mongodb|cassandra|elasticsearch)$/;
/** The fields that every tracer sends. */
const TRACER_KEY = /^(?:(?:trace|span|parent)_id|name|service|start|duration|error)$/;

export const datadog = vendorFormat({
  id: 'datadog',
  title: 'Datadog trace',
  name: 'Datadog',
  itemsIn(values) {
    // The trace view lists the spans without a parent separately.
    const orphans = values.flatMap((value) => asJsonObject(value)['orphaned'] ?? []);
    return itemsUnder([values, orphans], ['trace', 'spans', 'data']).flatMap((item) => {
      if (isJsonObject(item) && isSpan(item)) return item;
      // A search result wraps its span in `attributes`, and the trace view maps ids to spans.
      const inner = isJsonObject(item) ? Object.values(item).filter(isJsonObject) : [];
      return inner.some(isSpan) ? inner.filter((each) => each['span_id'] !== undefined) : [item];
    });
  },
  isRecord: isSpan,
  // A table of spans can have the same keys for the IDs, the service and the start.
  isTypical: (span) =>
    typeof firstOf(span, ['resource', 'resource_name']) === 'string' ||
    ['meta', 'metrics', 'custom'].some((key) => isJsonObject(span[key])) ||
    (/^\d+ \d+$/.test(`${stringOf(span['trace_id'])} ${stringOf(span['span_id'])}`) &&
      (typeof span['type'] === 'string' || Object.keys(span).every((key) => TRACER_KEY.test(key)))),
  knownKeys: ['status', 'attributes', 'tags', 'resource', 'service'],
  converter(context, records) {
    const traceIds = memoize<void, ReadonlyMap<string, string>>(() => traceIdsByLowerHalf(records));
    return (record) => {
      const span = spanOf(record, context);
      return [withLinks(span, linksOf(record, span.attributes, traceIds))];
    };
  },
  inheritsProcess: (span, parent) => lacksOwnProcess(span, parent) || isLibraryCall(span, parent),
});

/** Recognizes a call that an older tracer names after its library, without `_dd.base_service`. */
function isLibraryCall({ kind, attributes }: Span, parent: Span): boolean {
  if ((kind !== 'client' && kind !== 'producer') || attributes['_dd.base_service'] !== undefined) return false;
  const [own, parents] = [attributes['runtime-id'], parent.attributes['runtime-id']];
  if (own !== undefined && parents !== undefined) return own === parents;
  // Some tracers also give the type `http` to the span that serves a call.
  const mayServe = attributes['span.kind'] === undefined && recordedFacts({ attributes }).db?.system === undefined;
  return !(mayServe && parent.kind === 'client');
}

function isSpan(span: JsonObject): boolean {
  return (
    span['trace_id'] !== undefined &&
    span['span_id'] !== undefined &&
    span['service'] !== undefined &&
    firstOf(span, ['start', 'start_timestamp']) !== undefined
  );
}

function spanOf(record: JsonObject, { origin, process }: VendorContext): Span {
  // The search API nests the tags that tracers send with dotted names.
  const tags = flatAttributes(...['attributes', 'custom', 'meta', 'metrics'].map((key) => asJsonObject(record[key])));
  const service = stringOf(record['service']) ?? '';
  const type = stringOf(record['type']) ?? '';
  const parent = stringOf(record['parent_id']);
  const error = asJsonObject(record['error']);
  const kind = kindOf(tags, type);
  const span = spanWith({
    // Use only the lower 64 bits of the trace id, because often only the first span has the upper half.
    trace: stringOf(record['trace_id']) ?? '',
    id: stringOf(record['span_id']) ?? '',
    parent: parent === '0' ? undefined : parent,
    kind,
    name: stringOf(firstOf(record, ['resource', 'resource_name', 'name'])) ?? '',
    ...timesOf(record, origin),
    process: process(
      // `service` is the name of a library if the tracer overrode that of the process.
      textOf(tags, '_dd.base_service') ?? textOf(tags, 'base_service') ?? service,
      textOf(tags, '_dd.hostname') ?? stringOf(firstOf(record, ['hostname', 'host'])),
    ),
    attributes:
      DATABASE_TYPES.test(type) && recordedFacts({ attributes: tags }).db?.system === undefined
        ? { ...tags, 'db.system': /^(?:db|sql|cache)$/.test(type) && service !== '' ? service : type }
        : tags,
    failed:
      record['error'] === true ||
      (numberOf(record['error']) ?? 0) > 0 ||
      record['status'] === 'error' ||
      Object.keys(error).length > 0,
    message:
      textOf(tags, 'error.message') ?? textOf(tags, 'error.msg') ?? stringOf(firstOf(error, ['message', 'type'])),
  });
  return kind === 'client' && readFacts(span).peer === undefined && service !== '' ? { ...span, peer: service } : span;
}

/** A tracer sends its links in the field `span_links`, or as JSON in a tag. Their IDs are decimal, or else padded hex. */
function linksOf(record: JsonObject, tags: Attributes, traceIds: () => ReadonlyMap<string, string>): Link[] {
  const links = linkRecords(record['span_links'] ?? tags['_dd.span_links'] ?? tags['span_links']);
  return links.flatMap((link) => {
    const [trace = '', id = ''] = [stringOf(link['trace_id']), stringOf(link['span_id'])];
    const isHex = trace.length === 32 || /[a-f]/i.test(trace + id);
    const lowerHalf = isHex ? decimalOfHex(trace) : trace;
    return linkTo(traceIds().get(lowerHalf) ?? lowerHalf, isHex ? decimalOfHex(id) : id, link['attributes']);
  });
}

/** A search result has a trace ID of 128 bits in hex. */
function traceIdsByLowerHalf(records: readonly JsonObject[]): Map<string, string> {
  const ids = new Set(records.map((record) => stringOf(record['trace_id']) ?? ''));
  return new Map([...ids].filter((id) => id.length === 32).map((id) => [decimalOfHex(id), id]));
}

/** Converts the lower 64 bits. Returns '' for any other text. */
function decimalOfHex(hex: string): string {
  return /^[\da-f]+$/i.test(hex) ? String(BigInt(`0x${hex.slice(-16)}`)) : '';
}

function kindOf(tags: Attributes, type: string): SpanKind {
  const kind = lowerCaseOf(tags['span.kind']);
  return (
    KINDS.find((each) => each === kind) ??
    (type === 'web' ? 'server' : type === 'http' || DATABASE_TYPES.test(type) ? 'client' : 'internal')
  );
}

/** Reads the times, which are dates in search results, nanoseconds from tracers, and seconds from the trace view. */
function timesOf(record: JsonObject, origin: Origin): Pick<Span, 'start' | 'end'> {
  const rawStart = numberOf(record['start']);
  const isNs = typeof record['start'] === 'string' || (rawStart ?? 0) > 1e17;
  const start =
    dateOf(origin, record['start_timestamp']) ??
    (isNs || rawStart === undefined ? origin.read(record['start'], 'ns') : secondsOf(origin, rawStart));
  const duration = numberOf(record['duration']);
  const end = start === undefined || duration === undefined ? undefined : start + duration * (isNs ? 1 : 1e9);
  return { start, end: dateOf(origin, record['end_timestamp']) ?? end };
}
