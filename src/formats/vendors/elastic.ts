/** Reader for Elastic APM transactions and spans, as stored documents or as a search response. */
import { addTo } from '../../base/structures/collections';
import { asJsonObject, isJsonObject, listOf, lowerCaseOf, numberOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import type { Link, Span, SpanKind, SpanNote } from '../../spans/span';
import { linkRecords, linkTo, withLinks } from './links';
import { dateOf, flatAttributes, itemsUnder, spanWith, vendorFormat } from './spans';
import type { VendorContext } from './spans';

export const elastic = vendorFormat({
  id: 'elastic',
  title: 'Elastic APM trace',
  name: 'Elastic APM',
  // A hit has its document in `_source`, in `fields`, or in both.
  itemsIn: (values) =>
    itemsUnder(values, ['hits']).map((hit) => {
      const { _source: source, fields } = asJsonObject(hit);
      if (!isJsonObject(fields) || (source === undefined && eventTypeOf(fields) === undefined)) return source ?? hit;
      return { ...fields, ...asJsonObject(source) };
    }),
  isRecord: (record) => ['transaction', 'span'].includes(eventTypeOf(record) ?? ''),
  knownKeys: ['tags', 'service', 'process'],
  ignored(record) {
    const type = eventTypeOf(record);
    return type === 'error' || type === 'metric' || type === 'log' ? `of the type “${type}”` : undefined;
  },
  converter(context, records, items) {
    const errors = errorsByRecord(records, items);
    for (const error of [...errors.values()].flat()) context.attached.add(error);
    return (record) => {
      const span = spanOf(record, context);
      const errorRecords = errors.get(record)?.map((error) => errorOf(error, context));
      return [withLinks(errorRecords === undefined ? span : { ...span, errorRecords }, linksOf(record))];
    };
  },
});

/** Assigns each error document to its parent, or to its transaction if the file lacks the parent. */
function errorsByRecord(records: readonly JsonObject[], items: readonly unknown[]): Map<JsonObject, JsonObject[]> {
  const errors = new Map<JsonObject, JsonObject[]>();
  if (items.length === records.length) return errors;
  const keyOf = (record: JsonObject, owner: string | undefined): string =>
    `${stringOf(getPath(record, 'trace.id'))} ${stringOf(getPath(record, `${owner}.id`))}`;
  const byId = new Map(records.map((record) => [keyOf(record, eventTypeOf(record)), record]));
  for (const item of items) {
    if (!isJsonObject(item) || eventTypeOf(item) !== 'error') continue;
    const record = byId.get(keyOf(item, 'parent')) ?? byId.get(keyOf(item, 'transaction'));
    if (record !== undefined) addTo(errors, record, item);
  }
  return errors;
}

function errorOf(error: JsonObject, { origin }: VendorContext): SpanNote {
  const exception = asJsonObject(getPath(error, 'error.exception'));
  const text = (name: string): string | undefined => stringOf(getPath(error, `error.${name}`));
  return {
    at: origin.read(getPath(error, 'timestamp.us'), 'us') ?? dateOf(origin, getPath(error, '@timestamp')),
    text: 'exception',
    fields: flatAttributes({
      'exception.type': stringOf(exception['type']) ?? text('exception.type'),
      'exception.message':
        stringOf(exception['message']) ?? text('exception.message') ?? text('log.message') ?? text('message'),
      'exception.stacktrace': text('stack_trace'),
    }),
  };
}

/** Returns the type of a document. `processor.event` is a constant of the index, so `_source` may omit it. */
function eventTypeOf(record: JsonObject): string | undefined {
  const stated = lowerCaseOf(getPath(record, 'processor.event'));
  if (stated !== undefined || getPath(record, 'trace.id') === undefined) return stated;
  const timed = ['span', 'transaction'].find((type) => getPath(record, `${type}.duration.us`) !== undefined);
  return timed ?? (getPath(record, 'error.id') === undefined ? undefined : 'error');
}

function spanOf(record: JsonObject, { origin, process }: VendorContext): Span {
  const eventType = eventTypeOf(record);
  const text = (path: string): string | undefined => stringOf(getPath(record, path));
  const start = origin.read(getPath(record, 'timestamp.us'), 'us') ?? dateOf(origin, getPath(record, '@timestamp'));
  const duration = numberOf(getPath(record, `${eventType}.duration.us`));
  const type = text(`${eventType}.type`);
  const isSpan = eventType === 'span';
  const peer = isSpan ? (text('span.destination.service.resource') ?? text('service.target.name')) : undefined;
  const isExit = peer !== undefined || type === 'external' || type === 'db';
  const outcome = text('event.outcome')?.toLowerCase();
  const kind: SpanKind = !isSpan ? (type === 'messaging' ? 'consumer' : 'server') : isExit ? 'client' : 'internal';
  const isMessaging = kind === 'client' && type === 'messaging';
  return spanWith({
    trace: text('trace.id') ?? '',
    id: text(`${eventType}.id`) ?? '',
    parent: text('parent.id'),
    kind,
    name: text(`${eventType}.name`) ?? '',
    start,
    end: start === undefined || duration === undefined ? undefined : start + duration * 1000,
    process: process(text('service.name') ?? '', text('service.node.name') ?? text('host.name')),
    peer,
    attributes: flatAttributes(asJsonObject(record['labels']), {
      'http.response.status_code':
        getPath(record, 'http.response.status_code') ?? getPath(record, 'span.http.response.status_code'),
      // The name of a transaction already has the method and the route.
      ...(isSpan && {
        'http.request.method': text('http.request.method'),
        'url.full': text('url.original') ?? text('span.http.url.original'),
        'db.system.name': type === 'db' ? (text('span.subtype') ?? 'database') : undefined,
        'db.query.text': text('span.db.statement'),
        'messaging.system': isMessaging ? (text('span.subtype') ?? 'queue') : undefined,
        'messaging.operation.type': isMessaging ? text('span.action') : undefined,
      }),
    }),
    failed: outcome === 'failure',
    outcomeUnknown: outcome === 'unknown',
    message: text('error.message') ?? text('error.exception.message'),
  });
}

/** A transaction has its links under `span.links` too. Under `fields`, their IDs are in two parallel lists. */
function linksOf(record: JsonObject): Link[] {
  const links = linkRecords(record['span.links'] ?? asJsonObject(record['span'])['links']);
  if (links.length > 0) return links.flatMap((link) => linkTo(getPath(link, 'trace.id'), getPath(link, 'span.id')));
  const [traces, ids] = [listOf(record['span.links.trace.id']), listOf(record['span.links.span.id'])];
  return traces.length === ids.length ? traces.flatMap((trace, n) => linkTo(trace, ids[n])) : [];
}

/** Looks up a dotted path in nested objects or flat keys. A list, as under `fields`, yields its first item. */
function getPath(record: JsonObject, path: string): unknown {
  const value = record[path];
  if (value !== undefined) return Array.isArray(value) ? (value as readonly unknown[])[0] : value;
  for (let end = path.indexOf('.'); end >= 0; end = path.indexOf('.', end + 1)) {
    const inner = record[path.slice(0, end)];
    const found = isJsonObject(inner) ? getPath(inner, path.slice(end + 1)) : undefined;
    if (found !== undefined) return found;
  }
  return undefined;
}
