/**
 * Identifies an event by its span and by its role in that span. Unlike an index or an ordinal on a lane, such a key
 * does not depend on the other spans, on their order in the file, on the lanes or on the clocks. Documents store keys,
 * so the hashes must not change.
 */
import type { Columns } from '../trace';
import { spanAtEvent } from './event-span';
import type { Explanation } from './explanation';

/** The roles from `end` on belong to the end of a span. */
export const EVENT_ROLES = [
  'start',
  'request sent',
  'request received',
  'request lost',
  'log',
  'end',
  'response sent',
  'response received',
  'response lost',
] as const;
export type EventRole = (typeof EVENT_ROLES)[number];

export interface EventKey {
  readonly span: number;
  readonly role: EventRole;
  readonly variant?: number | undefined;
}

/** In Zipkin's format, the client and the server span of a call share their id, so the kind is a part of it. */
export interface SpanId {
  readonly trace: string;
  readonly id: string;
  readonly kind: string;
}

/** Returns a hash of 52 bits. */
export function spanKeyOf({ trace, id, kind }: SpanId): number {
  const hashWith = (seed: number): number => textHash(kind, textHash(id, textHash(trace, seed)));
  return (hashWith(1) >>> 12) * 0x1_0000_0000 + hashWith(2);
}

/** Returns the lower half of a trace ID of 128 bits, which is all that the reader for Zipkin keeps. */
export function shortTraceId(id: string): string {
  return id.length === 32 ? id.slice(-16) : id;
}

/** FNV-1a, with the high bits mixed into the low ones after each character. */
export function textHash(text: string, seed: number): number {
  let hash = seed ^ text.length;
  for (let at = 0; at < text.length; at++) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
    hash ^= hash >>> 15;
  }
  return hash >>> 0;
}

/** Returns undefined for an event without a span. */
export function eventKeyOf(
  columns: Columns,
  explanation: Explanation | undefined,
  event: number,
): EventKey | undefined {
  const keys = explanation?.keys;
  const span = keys === undefined ? -1 : spanAtEvent(columns, explanation!, event);
  if (keys === undefined || span < 0) return undefined;
  return { span: keys.spans[span]!, role: EVENT_ROLES[keys.roles[event]!]!, variant: keys.variants[event]! };
}

/** Like `eventKeyOf`, but without a variant that the event does not need. A span can get more logs later. */
export function shortEventKeyOf(columns: Columns, explanation: Explanation, event: number): EventKey | undefined {
  const key = eventKeyOf(columns, explanation, event);
  if (key === undefined || key.role === 'log') return key;
  const { roles } = explanation.keys!;
  const namesakes = eventsOfSpan(columns, explanation, key.span).filter((each) => roles[each] === roles[event]);
  return namesakes.length > 1 ? key : { span: key.span, role: key.role };
}

/**
 * Returns -1 if the trace lacks the span. If the span lacks only that event, such as a message between two lanes that
 * are now merged, its first or its last event replaces it.
 */
export function findEventByKey(columns: Columns, explanation: Explanation | undefined, key: EventKey): number {
  if (explanation?.keys === undefined) return -1;
  const { roles, variants } = explanation.keys;
  const role = EVENT_ROLES.indexOf(key.role);
  const events = eventsOfSpan(columns, explanation, key.span);
  const withRole = events.filter((event) => roles[event] === role);
  const exact = withRole.find((event) => variants[event] === key.variant);
  const similar = key.role === 'log' ? undefined : withRole[0];
  return exact ?? similar ?? events.at(role >= EVENT_ROLES.indexOf('end') ? -1 : 0) ?? -1;
}

function eventsOfSpan(columns: Columns, explanation: Explanation, key: number): number[] {
  const { spans } = explanation.keys!;
  const events: number[] = [];
  if (!spans.includes(key)) return events;
  for (let event = 0; event < columns.length; event++) {
    const span = spanAtEvent(columns, explanation, event);
    if (span >= 0 && spans[span] === key) events.push(event);
  }
  return events;
}
