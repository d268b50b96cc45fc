/**
 * Converts the spans of Node's SDK. They have two layouts: the summary that the console exporter prints, and the
 * `ReadableSpan` that every other exporter receives.
 */
import type { Attributes, Link, Origin, Span, SpanKind } from '../../spans/span';
import { asJsonObject, firstOf, isJsonObject, listOf, numberOf, plainOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import { idOf } from '../spans/ids';
import type { Converting } from './record';

/** The SDK counts the kinds from 0, and OTLP from 1. */
const KINDS: readonly SpanKind[] = ['internal', 'server', 'client', 'producer', 'consumer'];
/** The years 2001 to 2100 in microseconds. */
const [MIN_US, MAX_US] = [1e15, 4.1e15];

/** Other records have the same IDs, so the kind, the status and the times must also be numbers, as in the SDK. */
export function isNodeSpan(span: JsonObject): boolean {
  const { kind = 0, status, timestamp, startTime } = span;
  if (numberOf(kind) === undefined || numberOf(asJsonObject(status)['code']) === undefined) return false;
  if (Array.isArray(startTime)) return startTime.length === 2 && contextOf(span)['spanId'] !== undefined;
  const us = numberOf(timestamp) ?? 0;
  return us >= MIN_US && us < MAX_US && span['traceId'] !== undefined && span['id'] !== undefined;
}

export function nodeSpan(span: JsonObject, { origin, process }: Converting): Span {
  const start = origin.read(span['timestamp'], 'us') ?? hrTimeOf(span['startTime'], origin);
  const duration = durationNsOf(span['duration'] ?? span['_duration']);
  const status = asJsonObject(span['status']);
  const { trace, id } = idsOf(contextOf(span));
  return {
    trace,
    id,
    // Version 1 has only the ID of the parent.
    parent: idOf(asJsonObject(span['parentSpanContext'])['spanId'] ?? span['parentId'] ?? span['parentSpanId'], 8),
    kind: KINDS[numberOf(span['kind']) ?? 0] ?? 'internal',
    name: stringOf(span['name']) ?? '',
    start,
    end:
      hrTimeOf(span['endTime'], origin) ??
      (start === undefined || duration === undefined ? undefined : start + duration),
    process: process(resourceAttributesOf(asJsonObject(span['resource']))),
    scope: stringOf(asJsonObject(span['instrumentationScope'] ?? span['instrumentationLibrary'])['name']),
    attributes: attributesOf(span['attributes']),
    links: listOf(span['links']).map((link) => idsOf(asJsonObject(asJsonObject(link)['context']))),
    notes: listOf(span['events'])
      .map(asJsonObject)
      .map(({ name, time, attributes }) => ({
        at: hrTimeOf(time, origin),
        text: stringOf(name) ?? 'event',
        fields: attributesOf(attributes),
      })),
    failed: numberOf(status['code']) === 2,
    isOk: numberOf(status['code']) === 1,
    message: stringOf(status['message']),
  };
}

function contextOf(span: JsonObject): JsonObject {
  const context = firstOf(span, ['_spanContext', 'spanContext']);
  return isJsonObject(context) ? context : span;
}

function idsOf({ traceId, spanId, id }: JsonObject): Link {
  return { trace: idOf(traceId, 16) ?? '', id: idOf(spanId ?? id, 8) ?? '' };
}

/** Converts `[seconds, nanoseconds]`. The end of an unfinished span is `[0, 0]`. */
function hrTimeOf(time: unknown, origin: Origin): number | undefined {
  const [seconds = 0, ns] = listOf(time).map(numberOf);
  return seconds === 0 || ns === undefined ? undefined : origin.at(Math.floor(seconds), ns);
}

/** A number is in microseconds. An unfinished span has `[-1, -1]`. */
function durationNsOf(duration: unknown): number | undefined {
  const us = numberOf(duration);
  if (us !== undefined) return us * 1000;
  const [seconds = -1, ns = 0] = listOf(duration).map(numberOf);
  return seconds < 0 ? undefined : seconds * 1e9 + ns;
}

/** `JSON.stringify` writes the private fields of a resource. Version 2 has a list of pairs, in which the first value wins. */
function resourceAttributesOf(resource: JsonObject): Attributes {
  const pairs = resource['_rawAttributes'];
  if (!Array.isArray(pairs)) return attributesOf(firstOf(resource, ['attributes', '_attributes']) ?? resource);
  // A pending attribute is a promise, which is written as an empty object.
  const settled = pairs.map(listOf).filter(([, value]) => value !== null && !isJsonObject(value));
  return attributesOf(Object.fromEntries(settled.reverse().map(([key, value]) => [String(key), value])));
}

function attributesOf(value: unknown): Attributes {
  return plainOf(asJsonObject(value)) as Attributes;
}
