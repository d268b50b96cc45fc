/**
 * Reader for Jaeger traces as its UI saves them and its API returns them: traces under `data`, a bare trace, or a list
 * of spans. Also reads the two forms that Jaeger sends and stores, with integer ids (Thrift) or base64 ids (protobuf),
 * in which a value's type is part of its key.
 */
import { countText } from '../../base/wording/count';
import type { Plain } from '../../trace/trace';
import type { Format } from '../format';
import type { JsonReviver } from '../io/json-stream';
import { isJsonObject, listOf, asJsonObject, numberOf, plainOf, stringOf, lowerCaseOf } from '../plain';
import type { JsonObject } from '../plain';
import { createIgnoredFields } from '../responses/ignored-fields';
import { createResponseReader } from '../responses/reader';
import type { Records } from '../responses/reader';
import { idOf, idOfNumber } from '../spans/ids';
import { NO_LINKS, NO_NOTES, createOrigin, isConvertedSpan, startMsOf } from '../../spans/span';
import type { Attributes, MutableSpan, Origin, Process, Span, SpanKind } from '../../spans/span';
import { dateOf, flatAttributes, withDottedKeys } from './spans';

export const jaeger: Format = {
  id: 'jaeger',
  title: 'Jaeger trace',
  extensions: ['json'],
  hasSpans: true,
  read(options) {
    const origin = createOrigin();
    const inlineProcesses = new Map<string, Process>();
    /** Placeholders for the processes that a file defines after their spans. */
    const placeholders = new Map<string, Process>();
    const placeholderFor = (id: string): Process => {
      const placeholder = placeholders.get(id) ?? { service: id, attributes: {} };
      placeholders.set(id, placeholder);
      return placeholder;
    };
    /** The duration of each span with the start time 0, which is a time only if its trace has relative times. */
    const startingAtZero = new Map<Span, number | undefined>();
    const ignoredFields = createIgnoredFields('Jaeger', ['tags', 'process', 'processID']);
    const convert = (record: JsonObject): MutableSpan => {
      const process =
        record['process'] === undefined
          ? placeholderFor(stringOf(record['processID']) ?? '')
          : internProcess(asJsonObject(record['process']), inlineProcesses);
      const span = spanOf(record, origin, process);
      if (record['startTime'] === 0) startingAtZero.set(span, durationOf(record['duration']));
      return ignoredFields.count(record, span);
    };
    const reviveSpan = (span: unknown): unknown => (isJsonObject(span) ? convert(span) : span);
    const revive: JsonReviver = (item, list) => {
      if (list === 'spans') return reviveSpan(item);
      const spans = asJsonObject(item)['spans'];
      return Array.isArray(spans) ? { ...(item as JsonObject), spans: spans.map(reviveSpan) } : item;
    };
    function* spansOf(values: readonly unknown[], records: Records): Generator<Span> {
      const traces = values.flatMap((value) => {
        const own = tracesIn([value]);
        return own.every(hasSpanList) && own.length > 0 ? own : tracesIn(records.unwrap(value, hasTrace));
      });
      for (const [index, trace] of traces.entries()) {
        if (!hasSpanList(trace)) {
          records.skipRecord(trace, index);
          continue;
        }
        const processes = new Map(
          Object.entries(asJsonObject(trace['processes'])).map(([id, process]) => [
            id,
            processOf(asJsonObject(process)),
          ]),
        );
        const sharedProcess =
          trace['process'] === undefined ? undefined : internProcess(asJsonObject(trace['process']), inlineProcesses);
        const items = listOf(trace['spans']);
        let isRelative: boolean | undefined;
        for (const item of items) {
          if (!isJsonObject(item)) records.skipSpan();
          if (!isJsonObject(item) || !records.isComplete(item)) continue;
          const span = isConvertedSpan(item) ? item : convert(item);
          const { service } = span.process;
          // A process that the file does not define keeps its placeholder, so that different ids get different lanes.
          if (placeholders.get(service) === span.process)
            span.process = processes.get(service) ?? sharedProcess ?? span.process;
          if (startingAtZero.has(span) && (isRelative ??= hasRelativeTimes(items, origin)))
            setTimes(span, origin.at(0, 0), startingAtZero.get(span));
          yield span;
        }
      }
      ignoredFields.report(records.hole);
    }
    return createResponseReader({ id: 'jaeger', name: 'Jaeger', spansOf, revive }, options);
  },
  detect: ({ values }) => (tracesIn(values.slice(0, 1)).some(isTrace) ? 1 : 0),
  // Single spans under another key are the result of a query, which the reader of rows checks for converted units.
  isDocument: isTrace,
  refuse: ({ values }) => {
    const first = asJsonObject(values[0]);
    const list = [first['summaries'], first['traces']].find((reference): reference is unknown[] =>
      Array.isArray(reference),
    );
    const isList =
      first['summaries'] !== undefined ||
      asJsonObject(list?.[0])['rootTraceName'] !== undefined ||
      asJsonObject(list?.[0])['rootServiceName'] !== undefined;
    return isList
      ? `this lists ${countText(list?.length ?? 0, 'trace')} but holds none; open one by its id`
      : undefined;
  },
};

function hasSpanList(trace: unknown): trace is JsonObject {
  return isJsonObject(trace) && Array.isArray(trace['spans']);
}

function isTrace(trace: unknown): boolean {
  return listOf(asJsonObject(trace)['spans'])
    .slice(0, 5)
    .map(asJsonObject)
    .some((span) => isConvertedSpan(span) || (isSpan(span) && !isRow(span)));
}

function hasTrace(response: JsonObject): boolean {
  return tracesIn([response]).some(isTrace);
}

/** The first start time of a trace decides. `items` are records or converted spans. */
function hasRelativeTimes(items: readonly unknown[], origin: Origin): boolean {
  for (const item of items.filter(isJsonObject)) {
    const start = isConvertedSpan(item) ? item.start : timeOf(origin, item['startTime']);
    if (start !== undefined) return startMsOf({ start, origin }) === undefined;
  }
  return false;
}

function setTimes(span: MutableSpan, start: number, duration: number | undefined): void {
  span.start = start;
  span.end = duration === undefined ? undefined : start + duration;
}

/** Recognises a Jaeger span by field names that other formats do not use. */
function isSpan(span: JsonObject): boolean {
  return (
    (typeof span['traceID'] === 'string' && (span['spanID'] ?? span['operationName']) !== undefined) ||
    span['traceIdLow'] !== undefined ||
    (typeof span['traceId'] === 'string' && span['operationName'] !== undefined)
  );
}

/** Grafana, SigNoz and others use Jaeger's keys for the IDs, but have other units, other fields and no process. */
function isRow(span: JsonObject): boolean {
  return (span['process'] ?? span['processID']) === undefined && ROW_KEYS.some((key) => span[key] !== undefined);
}

/** Returns the traces of a file, and the values that stand in the place of one. */
function tracesIn(values: readonly unknown[]): readonly unknown[] {
  return values.flatMap((value): readonly unknown[] => {
    if (Array.isArray(value))
      return isJsonObject(value[0]) && !Array.isArray(value[0]['spans']) && isSpan(value[0])
        ? [{ spans: value }]
        : tracesIn(value);
    if (!isJsonObject(value) || Array.isArray(value['spans'])) return [value];
    if (isSpan(value)) return [{ spans: [value] }];
    return value['data'] === undefined || value['data'] === null ? [value] : tracesIn([value['data']]);
  });
}

/** Matches the warning in which Jaeger reports its own clock skew adjustment of a span. */
const SKEW_WARNING = /clock skew.*?(-?[\d.]+)\s*(ns|µs|us|ms|s)\b|adjusted.*?(-?[\d.]+)\s*(ns|µs|us|ms|s)\b/i;
const NS: { readonly [unit: string]: number } = { ns: 1, us: 1e3, µs: 1e3, ms: 1e6, s: 1e9 };

function spanOf(span: JsonObject, origin: Origin, process: Process): Span {
  const trace = traceIdOf(span);
  const attributes = allTagsOf(span);
  const references = listOf(span['references'])
    .map(asJsonObject)
    .map((reference) => ({
      trace: traceIdOf(reference),
      id: spanIdOf(reference),
      follows: lowerCaseOf(reference['refType']) === 'follows_from',
    }));
  const parentReference =
    references.find((reference) => !reference.follows && reference.trace === trace) ??
    references.find((reference) => reference.trace === trace);
  const adjustment = skewAdjustmentOf(span['warnings']);
  const adjustedStart = timeOf(origin, span['startTime']);
  const start = adjustedStart === undefined ? undefined : adjustedStart - adjustment;
  const duration = durationOf(span['duration']);
  const kind = lowerCaseOf(attributes['span.kind']);
  const logs = listOf(span['logs']);
  const links = references.filter((reference) => reference !== parentReference);
  const { failed, message } = statusOfTags(attributes);
  return {
    trace,
    id: spanIdOf(span),
    parent: parentReference?.id ?? idOf(span['parentSpanID'], 8) ?? idOfNumber(span['parentSpanId']),
    follows: parentReference?.follows,
    kind: KINDS.find((reference) => reference === kind) ?? 'internal',
    name: stringOf(span['operationName']) ?? '',
    start,
    end: start === undefined || duration === undefined ? undefined : start + duration,
    origin,
    process,
    attributes,
    links: links.length === 0 ? NO_LINKS : links,
    notes: logs.length === 0 ? NO_NOTES : logs.map((log) => noteOf(asJsonObject(log), origin, adjustment)),
    failed,
    warnings: span['warnings'],
    message,
  };
}

/** Jaeger has no field for the status. */
export function statusOfTags(attributes: Attributes): Pick<Span, 'failed' | 'message'> {
  const error = attributes['error'];
  return {
    failed:
      error === true ||
      (typeof error === 'string' && error.toLowerCase() !== 'false' && error !== '') ||
      lowerCaseOf(attributes['otel.status_code'])?.endsWith('error') === true,
    message:
      stringOf(attributes['otel.status_description']) ??
      (typeof error === 'string' && error !== 'true' && error !== 'false' ? error : undefined),
  };
}

const ROW_KEYS = ['name', 'serviceName', 'service', 'resource', 'status', 'attributes'];
const KINDS: readonly SpanKind[] = ['client', 'server', 'producer', 'consumer'];

function traceIdOf(record: JsonObject): string {
  if (record['traceIdLow'] !== undefined)
    return `${idOfNumber(record['traceIdHigh']) ?? ''}${idOfNumber(record['traceIdLow']) ?? ''}`;
  return stringOf(record['traceID'])?.toLowerCase() ?? idOf(record['traceId'], 16) ?? '';
}

function spanIdOf(record: JsonObject): string {
  return (
    stringOf(record['spanID'])?.toLowerCase() ??
    (record['traceIdLow'] === undefined ? idOf(record['spanId'], 8) : idOfNumber(record['spanId'])) ??
    ''
  );
}

function timeOf(origin: Origin, value: unknown): number | undefined {
  return origin.read(value, 'us') ?? dateOf(origin, value);
}

/** Returns a duration in nanoseconds. A number is in microseconds; a string includes its unit. */
function durationOf(value: unknown): number | undefined {
  const us = numberOf(value);
  if (us !== undefined) return us * 1000;
  const text = typeof value === 'string' ? /^([\d.]+)\s*(ns|µs|us|ms|s)$/.exec(value.trim()) : null;
  return text === null ? undefined : Number(text[1]) * NS[text[2]!]!;
}

function skewAdjustmentOf(warnings: unknown): number {
  for (const reference of listOf(warnings)) {
    const match =
      typeof reference === 'string' && !/not applied|disabled/i.test(reference) ? SKEW_WARNING.exec(reference) : null;
    if (match !== null) return Number(match[1] ?? match[3]) * (NS[match[2] ?? match[4] ?? ''] ?? 0);
  }
  return 0;
}

function noteOf(log: JsonObject, origin: Origin, adjustment: number): Span['notes'][number] {
  const fields = tagsOf(log['fields']);
  const at = timeOf(origin, log['timestamp']);
  const text =
    ['event', 'message'].map((name) => stringOf(fields[name])).find((reference) => reference !== undefined) ?? 'log';
  return { at: at === undefined ? undefined : at - adjustment, text, fields };
}

/** Jaeger's index can store tags in the object `tag`, with `@` for each dot. */
function allTagsOf({ tags, tag }: JsonObject): Attributes {
  return isJsonObject(tag) ? flatAttributes(withDottedKeys(tag), tagsOf(tags)) : tagsOf(tags);
}

function tagsOf(tags: unknown): Attributes {
  const attributes: { [name: string]: Plain } = {};
  for (const reference of listOf(tags)) {
    const tag = asJsonObject(reference);
    const { key } = tag;
    if (typeof key === 'string' && key !== '__proto__') attributes[key] = plainOf(tag['value'] ?? typedValueOf(tag));
  }
  return attributes;
}

/** Returns the value of `vStr`, `vLong`, `vBool` or a similar typed key. */
function typedValueOf(tag: JsonObject): unknown {
  for (const name in tag) if (/^v[A-Z]/.test(name) && name !== 'vType') return tag[name];
  // Protobuf omits default values: empty, zero and false.
  return { BOOL: false, INT64: 0, FLOAT64: 0 }[stringOf(tag['vType']) ?? ''] ?? '';
}

function internProcess(process: JsonObject, cache: Map<string, Process>): Process {
  const key = JSON.stringify(process);
  let interned = cache.get(key);
  if (interned === undefined) cache.set(key, (interned = processOf(process)));
  return interned;
}

function processOf(process: JsonObject): Process {
  return processOfTags(stringOf(process['serviceName']) ?? '', allTagsOf(process));
}

export function processOfTags(service: string, attributes: Attributes): Process {
  const host = stringOf(attributes['hostname']) ?? stringOf(attributes['host.name']);
  return {
    service,
    instance:
      stringOf(attributes['service.instance.id']) ??
      stringOf(attributes['k8s.pod.name']) ??
      host ??
      stringOf(attributes['ip']),
    machine: stringOf(attributes['host.id']) ?? host ?? stringOf(attributes['ip']),
    attributes,
  };
}
