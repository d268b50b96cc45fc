/** Reader for Sentry transactions. Each is a span with child spans, and a file holds the part of one service. */
import { asJsonObject, firstOf, isJsonObject, listOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import { hostOf } from '../../spans/urls';
import type { Attributes, Link, Origin, Process, Span, SpanKind } from '../../spans/span';
import { linkRecords, linkTo, withLinks } from './links';
import { flatAttributes, itemsUnder, secondsOf, spanWith, vendorFormat } from './spans';
import type { VendorContext } from './spans';

/** What the spans of a transaction share. */
interface Transaction {
  readonly traceId: string;
  readonly process: Process;
  /** The host of the page, in a browser. */
  readonly pageHost: string | undefined;
  readonly origin: Origin;
}

/** The description of an HTTP span: its method and URL. */
const REQUEST_LINE = /^([A-Z]+) (\S+)/;

export const sentry = vendorFormat({
  id: 'sentry',
  title: 'Sentry transaction',
  name: 'Sentry',
  itemsIn: (values) => itemsUnder(values),
  isRecord: (event) =>
    isJsonObject(asJsonObject(event['contexts'])['trace']) &&
    (event['type'] === 'transaction' || Array.isArray(event['spans'])),
  knownKeys: ['tags'],
  ignored(item) {
    // An envelope has a header, and one more before each item.
    if (item['sent_at'] !== undefined || (item['type'] !== undefined && Object.keys(item).length <= 3)) return '';
    return firstOf(item, ['event_id', 'eventID']) === undefined ? undefined : 'with an event other than a transaction';
  },
  converter: (context) => (event) => spansOf(event, context),
  refuse({ values }) {
    const event = asJsonObject(values[0]);
    return firstOf(event, ['event_id', 'eventID']) !== undefined && isJsonObject(event['contexts'])
      ? 'this is an error event of Sentry, which has no spans; use the ID of a transaction event'
      : undefined;
  },
});

function* spansOf(event: JsonObject, context: VendorContext): Generator<Span | undefined> {
  const trace = asJsonObject(asJsonObject(event['contexts'])['trace']);
  const project = stringOf(firstOf(event, ['projectSlug', 'project', 'projectID']));
  const host = stringOf(event['server_name'] ?? tagsOf(event['tags'])['server_name']);
  const process = context.process(host ?? stringOf(event['platform']) ?? '', undefined, project);
  // In API responses, the spans and the request are among the `entries`.
  const entry = (name: string): unknown =>
    event[name] ??
    listOf(event['entries'])
      .map(asJsonObject)
      .find(({ type }) => type === name)?.['data'];
  const pageHost = hostOf(stringOf(asJsonObject(entry('request'))['url']) ?? '');
  const traceId = stringOf(trace['trace_id']) ?? '';
  const root = {
    span_id: trace['span_id'],
    parent_span_id: trace['parent_span_id'],
    op: trace['op'],
    status: trace['status'],
    data: trace['data'],
    links: trace['links'],
    start_timestamp: event['start_timestamp'] ?? event['startTimestamp'],
    timestamp: event['endTimestamp'] ?? event['timestamp'],
    description: event['transaction'] ?? event['title'],
    tags: { 'http.status_code': asJsonObject(asJsonObject(event['contexts'])['response'])['status_code'] },
  };
  const transaction = { traceId, process, pageHost, origin: context.origin };
  yield spanOf(root, transaction);
  for (const span of listOf(entry('spans'))) yield isJsonObject(span) ? spanOf(span, transaction) : undefined;
}

function spanOf(span: JsonObject, { traceId, process, pageHost, origin }: Transaction): Span {
  const op = stringOf(span['op']) ?? '';
  const kind = kindOf(op);
  const status = stringOf(span['status']);
  // The description of a connection is its database, and no statement.
  const description = op === 'db.connection' ? undefined : stringOf(span['description']);
  const attributes = flatAttributes(tagsOf(span['tags']), asJsonObject(span['data']));
  if (op.startsWith('http.client')) Object.assign(attributes, requestAttributes(attributes, description, pageHost));
  else if (op.startsWith('db'))
    Object.assign(
      attributes,
      flatAttributes({ 'db.system': attributes['db.system'] ?? 'database', 'db.query.text': description }),
    );
  const converted = spanWith({
    trace: stringOf(span['trace_id']) ?? traceId,
    id: stringOf(span['span_id']) ?? '',
    parent: stringOf(span['parent_span_id']),
    kind,
    name: description ?? op,
    start: secondsOf(origin, span['start_timestamp']),
    end: secondsOf(origin, span['timestamp']),
    process,
    attributes,
    failed: status !== undefined && status !== 'ok' && status !== 'unknown',
    outcomeUnknown: status === 'unknown',
    message: status === 'ok' ? undefined : status,
  });
  return withLinks(converted, linkRecords(span['links']).flatMap(causalLink));
}

/** A browser links each trace to the previous one of its session, which has not caused it. */
function causalLink({ trace_id: trace, span_id: id, attributes }: JsonObject): Link[] {
  const type = stringOf(asJsonObject(attributes)['sentry.link.type']);
  return type === 'previous_trace' || type === 'next_trace' ? [] : linkTo(trace, id, attributes);
}

/** Returns OpenTelemetry's attributes for an HTTP call, whose fields differ between Sentry's SDKs. */
function requestAttributes(fields: Attributes, description = '', pageHost: string | undefined): Attributes {
  const [, method, target] = REQUEST_LINE.exec(description) ?? [];
  const urls = [fields['url.full'], fields['http.url'], fields['url'], target].filter((url) => typeof url === 'string');
  const absoluteUrl = urls.find((url) => hostOf(url) !== undefined);
  return flatAttributes({
    'http.request.method': firstOf(fields, ['http.request.method', 'http.method', 'method']) ?? method,
    'http.response.status_code': firstOf(fields, ['http.response.status_code', 'http.status_code', 'status_code']),
    'url.full': absoluteUrl ?? urls[0],
    // A relative URL refers to the host of the page.
    'server.address': fields['server.address'] ?? (absoluteUrl === undefined ? pageHost : undefined),
  });
}

/** Returns tags as an object. They may also be a list of pairs, or of objects with a key and a value. */
function tagsOf(tags: unknown): JsonObject {
  if (!Array.isArray(tags)) return asJsonObject(tags);
  return Object.fromEntries(
    (tags as readonly unknown[]).map((tag) =>
      isJsonObject(tag) ? [stringOf(tag['key']) ?? '', tag['value']] : [stringOf(listOf(tag)[0]) ?? '', listOf(tag)[1]],
    ),
  );
}

function kindOf(op: string): SpanKind {
  if (/^(?:http|g?rpc)\.server\b/.test(op)) return 'server';
  if (/^(?:(?:http|g?rpc)\.client|db)\b/.test(op)) return 'client';
  if (/^queue\.(?:publish|submit)\b/.test(op)) return 'producer';
  return /^queue\.(?:process|task)\b/.test(op) ? 'consumer' : 'internal';
}
