/** Shared code for the readers of tracing vendors, whose spans differ mainly in their field names. */
import type { Format } from '../format';
import { isJsonObject, numberOf, plainOf } from '../plain';
import type { JsonObject } from '../plain';
import { createIgnoredFields } from '../responses/ignored-fields';
import { lacksOwnProcess } from '../responses/parents';
import type { InheritsProcess } from '../responses/parents';
import { createResponseReader } from '../responses/reader';
import type { Records } from '../responses/reader';
import { refuseResponse } from '../responses/server-errors';
import type { IsDocument } from '../responses/wrapped';
import { parseDateTime } from '../io/timestamps';
import { NO_LINKS, NO_NOTES, createOrigin } from '../../spans/span';
import type { Attributes, Origin, Process, Span } from '../../spans/span';
import type { Plain } from '../../trace/trace';

export interface VendorFormat {
  readonly id: string;
  readonly title: string;
  /** The name of the vendor in messages. */
  readonly name: string;
  /** Returns the items of a file that should be records, without their envelopes. */
  readonly itemsIn: (values: readonly unknown[]) => readonly unknown[];
  readonly isRecord: (item: JsonObject) => boolean;
  /** Whether a record proves the format, if the records of other formats can pass `isRecord`. */
  readonly isTypical?: (record: JsonObject) => boolean;
  /** The keys for a status, attributes or a process that a record of this format can have. */
  readonly knownKeys?: readonly string[];
  /** Returns what another item is, if it is ignored by design: “with a metric”. An empty string omits the note. */
  readonly ignored?: (item: JsonObject) => string | undefined;
  /** Returns the function that converts the records of one file. */
  readonly converter: (
    context: VendorContext,
    records: readonly JsonObject[],
    items: readonly unknown[],
  ) => SpansOfRecord;
  readonly inheritsProcess?: InheritsProcess;
  /** Explains a file of this vendor that has no spans. */
  readonly refuse?: Format['refuse'];
}

/** Yields the spans of a record, and undefined for each nested item that is not a span. */
type SpansOfRecord = (record: JsonObject) => Iterable<Span | undefined>;

export interface VendorContext {
  readonly origin: Origin;
  /** Makes the times of the file relative, so that no date is shown, and reports the reason. */
  readonly omitDates: (reason: string) => void;
  /** Output: the items that are no records, but were added to the span of one. */
  readonly attached: Set<unknown>;
  /** Returns the same object for the same arguments. */
  readonly process: (service: string, instance?: string, namespace?: string) => Process;
}

export type SpanFields = Pick<Span, 'trace' | 'id' | 'kind' | 'name' | 'process' | 'start'> & Partial<Span>;

/** Returns a span with defaults. It lists every field, because spans with one shape are faster to build and to read. */
export function spanWith(fields: SpanFields): Span {
  return {
    trace: fields.trace,
    id: fields.id,
    parent: fields.parent,
    kind: fields.kind,
    name: fields.name,
    start: fields.start,
    end: fields.end,
    origin: fields.origin,
    process: fields.process,
    peer: fields.peer,
    attributes: fields.attributes ?? {},
    links: fields.links ?? NO_LINKS,
    notes: fields.notes ?? NO_NOTES,
    failed: fields.failed ?? false,
    isOk: fields.isOk,
    outcomeUnknown: fields.outcomeUnknown,
    message: fields.message,
  };
}

/** Number of top-level values in which detection looks for a record. */
const DETECTED_VALUES = 5;

export function vendorFormat(vendor: VendorFormat): Format {
  const { id, title, name, itemsIn, isRecord, isTypical = () => true, inheritsProcess = lacksOwnProcess } = vendor;
  const hasTypicalRecord = (values: readonly unknown[]): boolean =>
    itemsIn(values).some((item) => isJsonObject(item) && isRecord(item) && isTypical(item));
  return {
    id,
    title,
    extensions: ['json', 'jsonl'],
    hasSpans: true,
    read: (options) =>
      createResponseReader(
        {
          id,
          name,
          inheritsProcess,
          spansOf: (values, records) => spansOfItems(vendor, unwrappedItems(vendor, values, records), records),
        },
        options,
      ),
    detect: ({ values }) => (hasTypicalRecord(values.slice(0, DETECTED_VALUES)) ? 0.9 : 0),
    isDocument: (object) => hasTypicalRecord([object]),
    refuse: (head) => vendor.refuse?.(head) ?? refuseResponse(head),
  };
}

/** Returns the items of the values. A value without a record is searched for documents under any key. */
export function unwrappedItems(
  { itemsIn, isRecord }: Pick<VendorFormat, 'itemsIn' | 'isRecord'>,
  values: readonly unknown[],
  { unwrap }: Records,
): readonly unknown[] {
  const hasRecord = (items: readonly unknown[]): boolean => items.some((item) => isJsonObject(item) && isRecord(item));
  const isDocument: IsDocument = (object) => hasRecord(itemsIn([object]));
  const all: unknown[] = [];
  for (const value of values) {
    const own = itemsIn([value]);
    for (const item of hasRecord(own) ? own : itemsIn(unwrap(value, isDocument))) all.push(item);
  }
  return all;
}

/** Converts the records among the items, and accounts for the other items. */
export function* spansOfItems(
  { name, isRecord, knownKeys, ignored, converter }: VendorFormat,
  items: readonly unknown[],
  records: Records,
): Generator<Span> {
  const valid = items.filter((item): item is JsonObject => isJsonObject(item) && isRecord(item));
  const attached = new Set<unknown>();
  const origin = createOrigin();
  let hasDates = true;
  const omitDates = (reason: string): void => {
    hasDates = false;
    records.note(reason);
  };
  const spansOf = converter({ attached, origin, omitDates, process: createProcesses() }, valid, items);
  const ignoredFields = createIgnoredFields(name, knownKeys);
  let next = 0;
  for (const [index, item] of items.entries()) {
    if (item !== undefined && item === valid[next]) {
      const record = valid[next++]!;
      if (!records.isComplete(record)) continue;
      let first: Span | undefined;
      for (const span of spansOf(record)) {
        first ??= span;
        if (span === undefined) records.skipSpan();
        else yield Object.assign(span, { origin: hasDates ? origin : undefined });
      }
      if (first !== undefined) ignoredFields.count(record, first);
      continue;
    }
    if (attached.has(item)) continue;
    const qualifier = isJsonObject(item) ? ignored?.(item) : undefined;
    if (qualifier === undefined) records.skipRecord(item, index);
    else if (qualifier !== '') records.ignore('record', qualifier);
  }
  ignoredFields.report(records.hole);
}

/** Returns the items in the values, descending into arrays and into the first member that `under` names. */
export function itemsUnder(values: readonly unknown[], under: readonly string[] = []): readonly unknown[] {
  const items: unknown[] = [];
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) return value.forEach(visit);
    const inner = isJsonObject(value) && under.find((name) => typeof value[name] === 'object' && value[name] !== null);
    if (typeof inner === 'string') visit((value as JsonObject)[inner]);
    else items.push(value);
  };
  visit(values);
  return items;
}

/** Converts fields to attributes. Nested objects become dotted names, and undefined values are omitted. */
export function flatAttributes(...sources: readonly JsonObject[]): Attributes {
  const attributes: { [name: string]: Plain } = {};
  const add = (fields: JsonObject, prefix: string, depth: number): void => {
    for (const key in fields) {
      const value = fields[key];
      if (isJsonObject(value) && depth < MAX_NESTING) add(value, `${prefix}${key}.`, depth + 1);
      else if (value !== undefined && prefix + key !== '__proto__') attributes[prefix + key] = plainOf(value);
    }
  };
  for (const fields of sources) add(fields, '', 0);
  return attributes;
}
const MAX_NESTING = 8;

/** Restores the keys that a search index stores with `@` for each dot: `http@method`. */
export function withDottedKeys(fields: JsonObject): JsonObject {
  if (!Object.keys(fields).some((key) => key.includes('@'))) return fields;
  const dotted = (key: string): string => (key.includes('.') ? key : key.replace(/(?<=.)@/g, '.'));
  return Object.fromEntries(Object.entries(fields).map(([key, value]) => [dotted(key), value]));
}

/** Converts fractional Unix seconds, Unix milliseconds or a date string. */
export function secondsOf(origin: Origin, value: unknown): number | undefined {
  if (typeof value === 'string' && /\D/.test(value.replace('.', ''))) return dateOf(origin, value);
  const seconds = numberOf(value);
  if (seconds === undefined || seconds <= 0 || seconds > Number.MAX_SAFE_INTEGER) return undefined;
  // As seconds, this would be after the year 5000.
  if (seconds > 1e11) return origin.read(seconds, 'ms');
  const whole = Math.floor(seconds);
  // At this magnitude a double resolves microseconds, but not nanoseconds.
  return origin.at(whole, Math.round((seconds - whole) * 1e6) * 1000);
}

/** Converts a date with a time of day. */
export function dateOf(origin: Origin, value: unknown): number | undefined {
  if (typeof value !== 'string') return undefined;
  // Neighbouring spans mostly share their minute, so an ISO date without an offset is parsed only from the seconds on.
  const iso = ISO_UTC.exec(value);
  if (iso !== null) {
    if (iso[1] !== lastMinute.text)
      lastMinute = { text: iso[1]!, seconds: Number(parseDateTime(iso[1]!)!.ns / SECOND) };
    return origin.at(lastMinute.seconds + Number(iso[2]), Number((iso[3] ?? '').padEnd(9, '0')));
  }
  const time = parseDateTime(value.trim());
  return time?.dated === true ? origin.at(Number(time.ns / SECOND), Number(time.ns % SECOND)) : undefined;
}
const ISO_UTC = /^(\d{4}-\d\d-\d\d[T ]\d\d:\d\d):(\d\d)(?:\.(\d{1,9}))?Z?$/;
let lastMinute = { text: '', seconds: 0 };
const SECOND = 1_000_000_000n;

function createProcesses(): VendorContext['process'] {
  const cache = new Map<string, Process>();
  return (service, instance, namespace) => {
    const key = `${service}\n${instance ?? ''}\n${namespace ?? ''}`;
    let process = cache.get(key);
    if (process === undefined) {
      const attributes: Attributes = namespace === undefined ? {} : { 'service.namespace': namespace };
      cache.set(key, (process = { service, instance, machine: instance, attributes }));
    }
    return process;
  };
}
