/**
 * Converts between an event and its address in a document, which is the rule of its note. An event of a span has the
 * hash of its ids instead.
 */
import { withLabel } from '../../old-forms/hashed-label';
import { findByPosition } from '../../old-forms/span-position/find';
import type { PinnedNote } from '../../rpc/messages';
import { isRecording } from '../../trace/origin';
import { find } from '../../trace/match';
import type { EventRule } from '../../trace/match';
import type { Trace } from '../../trace/trace';
import { findCountedEvent, onlyCountsEvents } from '../../old-forms/counted-event';
import { noteRuleFor } from '../user/event-rule';
import { formatLocationHeading } from '../user/location-heading';
import { sentSuffix } from '../user/sent-heading';
import type { NoteLocation } from '../user/location-heading';
import { formatRole, parseRole } from '../user/span-heading';
import type { SpanEventId } from '../user/location-heading';
import { findSpanEvent, keyOfId, spanEventIdOf } from '../user/span-location';
import { keyedAddress, withLaneNames } from './keyed-address';
import { parseAddress } from './remark-comment';

const SPAN_NAME = /^span:([\da-z]+):(.+)$/;

type LocatedNote = Pick<PinnedNote, 'event' | 'until' | 'lane' | 'pin'>;

/** Returns the address of a new remark. On a recording, it names no lane. */
export function addressOf(trace: Trace, note: LocatedNote): string {
  const address = namedAddressOf(trace, note);
  return isRecording(trace.header) ? keyedAddress(address) : address;
}

/** A remark gets the identity of its note's line, so that both have the same event after any edit of the file. */
function namedAddressOf(trace: Trace, { event, until, lane, pin = '' }: LocatedNote): string {
  const stored = parseAddress(pin);
  if (stored?.at?.line !== undefined) return pin;
  // The lane of a shared note has the name that its output shows.
  if (event < 0) return formatLocationHeading({ lane: lane && (stored?.lane ?? lane) });
  const location = { at: ruleOf(trace, event), until: until === undefined ? undefined : ruleOf(trace, until) };
  return formatLocationHeading(location) + sentSuffix(location);
}

/** Returns the address that a stored location has without its run. The rule of a recorded event can differ from it. */
export function addressOfLocation(location: NoteLocation): string {
  const { at, until, atSpan, untilSpan } = location;
  const rules = { at: atSpan ? spanRuleOf(atSpan) : at, until: untilSpan ? spanRuleOf(untilSpan) : until };
  return formatLocationHeading({ ...location, ...rules }) + sentSuffix(rules);
}

/**
 * Returns -1 for a lane, for the whole run, for an event that does not occur, and for an unconfirmed one. `part` is the
 * reference that the picture of the remark stores.
 */
export function eventAt(trace: Trace, address: string, end: 'at' | 'until' = 'at', part?: string): number {
  const rule = parseAddress(address)?.[end];
  if (rule === undefined) return -1;
  if (rule.line !== undefined) return find(trace, withLaneNames(trace, rule, rule.line));
  const [, span, words = ''] = SPAN_NAME.exec(rule.name ?? '') ?? [];
  const role = parseRole(words);
  if (span !== undefined && role !== undefined)
    return findSpanEvent(trace, { span: Number.parseInt(span, 36), ...role });
  if (isUnconfirmedRule(trace, rule)) return -1;
  return findByPosition(trace, part, (counted) => {
    const labelled = withLabel(counted, rule);
    return labelled === undefined ? -1 : find(counted, labelled);
  });
}

/** Whether an address only counts the events of a story or a log, and several lines fit it. */
export function isUnconfirmedAddress(trace: Trace, address: string): boolean {
  const rule = parseAddress(address)?.at;
  return rule !== undefined && isUnconfirmedRule(trace, rule);
}

function isUnconfirmedRule(trace: Trace, rule: EventRule): boolean {
  const labelled = onlyCountsEvents(trace, rule) ? withLabel(trace, rule) : undefined;
  const found = labelled && findCountedEvent(trace, labelled);
  return found !== undefined && found.count > 0 && !found.isCertain;
}

function ruleOf(trace: Trace, event: number): EventRule {
  const id = spanEventIdOf(trace, event);
  return id === undefined ? noteRuleFor(trace, event) : spanRuleOf(id);
}

/** The stored form is a `begin` rule for any event. Only its name identifies the event. */
function spanRuleOf(id: SpanEventId): EventRule {
  return { kind: 'begin', name: `span:${keyOfId(id).span.toString(36)}:${formatRole(id).replaceAll(' ', '-')}` };
}
