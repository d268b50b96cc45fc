/**
 * A run location as a link fragment: `reply-lost.scenario.yaml#step=12`, `…#event=lose:1`, `…#time=1.5s`.
 *
 *     location = "step=" number                                    the event with that index, from 0
 *              | "event=" kind [":" n] { "&" field "=" value }     the n-th event (from 1) that matches the rule
 *              | "time=" duration                                  the last event up to that time
 *              | "span=" id "&kind=" kind "&at=" role "&trace=" id  an event of a span (span-heading.ts)
 *     field    = "type" | "from" | "to" | "node" | "name" | …      a string-valued search field (src/trace/kinds.ts)
 *
 * A final `&execution=` number selects one of several traces or executions in a recording. `&diagram=` selects all
 * branches of a sequence diagram. `&part=` can follow, with a reference that does not depend on the order of the file
 * (src/trace/file-parts.ts). It takes precedence over the number.
 *
 * Values are percent-encoded. Locations by kind survive edits of the scenario; indices do not. In a story or a log, the
 * field `branches` has the identity of the event's line, which takes precedence over the number.
 */
import { shownEvent, writtenTraceOf } from '../../trace/written-trace';
import { linkSegment } from '../markdown/markdown-text';
import { durationLiteral, parseDuration } from '../../scenario/schema/units';
import { parseDestination } from '../../trace/find/go-to';
import { traceReference } from '../../trace/file-parts';
import { find, hasLostLine } from '../../trace/match';
import type { EventRule } from '../../trace/match';
import { nearest } from '../../base/wording/suggest';
import { EVENT_KINDS } from '../../trace/trace';
import type { EventKind, Trace } from '../../trace/trace';
import { TEXT_RULE_FIELDS, withParsedLine, withStoredLine } from './location-heading';
import { traceOfPart } from './part-heading';
import { MAX_LINK_CHARS, tryDecode } from './run-link';
import { formatRole, parseRole } from './span-heading';
import type { SpanEventId } from './location-heading';
import { findByPosition, findInSeveralRequests } from '../../old-forms/span-position/find';
import { findSpanEvent, keyOfId } from './span-location';

export type RunLocation =
  /** In an author's diagram, `event` counts the written events, unless `isShown` is set. */
  | { readonly kind: 'step'; readonly event: number; readonly isShown?: true }
  /** An index into the counted trace of spans (src/old-forms/span-position). */
  | { readonly kind: 'earlier-step'; readonly event: number; readonly part: string }
  | { readonly kind: 'span'; readonly id: SpanEventId }
  | { readonly kind: 'event'; readonly rule: EventRule }
  | { readonly kind: 'time'; readonly us: number };

/** Selects one of several traces, diagrams or executions in a recording. */
export interface RunSelection {
  readonly execution?: number | undefined;
  readonly isWhole?: boolean | undefined;
  readonly part?: string | undefined;
}

export type RunLocationResult =
  | ({ readonly ok: true; readonly place: RunLocation } & RunSelection)
  | { readonly ok: false; readonly message: string };
export type LocateResult =
  | { readonly ok: true; readonly event: number }
  | { readonly ok: false; readonly message: string };

const LOST_LINE = 'its line was deleted or changed, or cannot be told from an equal line';

/** Parses a link fragment (without `#`). */
export function parseRunLocation(fragment: string): RunLocationResult {
  const reference = /&part=(.+)$/.exec(fragment);
  const parse = fragment.startsWith('span=') ? parseSpanLocation : parseNumberedLocation;
  const result = parse(fragment.slice(0, reference?.index));
  if (!result.ok || reference === null) return result;
  const part = tryDecode(reference[1]!) ?? reference[1]!;
  const { place } = result;
  // The link of an inserted picture has the step 0, which stands for the whole trace.
  const isEarlier = place.kind === 'step' && place.event > 0 && traceOfPart(part) !== undefined;
  return { ...result, ...(isEarlier && { place: { kind: 'earlier-step', event: place.event, part } }), part };
}

function parseSpanLocation(fragment: string): RunLocationResult {
  const values = /^span=([^&]*)&kind=(\w+)&at=([\w-]+)&trace=([^&]*)$/.exec(fragment)?.slice(1).map(tryDecode) ?? [];
  const [id, kind, words = '', trace] = values;
  const role = parseRole(words);
  if (id === undefined || kind === undefined || role === undefined || trace === undefined)
    return failure('an event of a span is written span=ID&kind=server&at=start&trace=ID');
  return { ok: true, place: { kind: 'span', id: { trace, id, kind, ...role } }, part: traceReference(trace) };
}

/** Formats the end of a link fragment. */
export function formatSelection({ execution, isWhole, part }: RunSelection): string {
  const number = execution === undefined ? '' : `&${isWhole === true ? 'diagram' : 'execution'}=${execution}`;
  return part === undefined ? number : `${number}&part=${linkSegment(part)}`;
}

function parseNumberedLocation(fragment: string): RunLocationResult {
  const choice = /&(execution|diagram)=([1-9]\d{0,8})$/.exec(fragment);
  const result = parseLocation(fragment.slice(0, choice?.index));
  if (!result.ok || choice === null) return result;
  return { ...result, execution: Number(choice[2]), ...(choice[1] === 'diagram' && { isWhole: true }) };
}

function parseLocation(fragment: string): RunLocationResult {
  const parts = fragment
    .slice(0, MAX_LINK_CHARS)
    .split('&')
    .map((part) => {
      const at = part.indexOf('=');
      return at < 0
        ? { key: part, value: undefined }
        : { key: part.slice(0, at), value: tryDecode(part.slice(at + 1)) };
    });
  const [first, ...rest] = parts;
  if (first === undefined || first.value === undefined || !['step', 'event', 'time'].includes(first.key)) {
    return failure('a place is written step=12, event=lose:1 or time=1.5s');
  }
  const { key, value } = first;
  if (key !== 'event' && rest.length > 0) return failure(`nothing more can follow ${key}=`);
  if (key === 'step')
    return /^\d{1,9}$/.test(value)
      ? success({ kind: 'step', event: Number(value) })
      : failure('a step is a whole number from 0');
  if (key === 'time') {
    const duration = parseDuration(value);
    return !duration.ok
      ? failure(`a time: ${duration.message}`)
      : duration.value < 0
        ? failure('a time is not negative')
        : success({ kind: 'time', us: duration.value });
  }
  return parseEventLocation(value, rest);
}

/** Formats a location as a link fragment (without `#`). */
export function formatRunLocation(location: RunLocation): string {
  switch (location.kind) {
    case 'step':
    case 'earlier-step':
      return `step=${location.event}`;
    case 'span': {
      const { id, kind, trace } = location.id;
      const role = formatRole(location.id).replaceAll(' ', '-');
      return `span=${linkSegment(id)}&kind=${kind}&at=${role}&trace=${linkSegment(trace)}`;
    }
    case 'time':
      return `time=${durationLiteral(location.us)}`;
    case 'event': {
      const rule = withStoredLine(location.rule);
      const { kind, nth = 1 } = rule;
      const fields = TEXT_RULE_FIELDS.flatMap((field) =>
        rule[field] === undefined ? [] : [`${field}=${linkSegment(String(rule[field]))}`],
      );
      return [`event=${kind}:${nth}`, ...fields].join('&');
    }
  }
}

/** Resolves a location to an event of the run, or returns an error message. */
export function locate(location: RunLocation, trace: Trace): LocateResult {
  if (trace.length === 0) return failure('there is no event yet');
  switch (location.kind) {
    case 'step': {
      const { length } = location.isShown ? trace : writtenTraceOf(trace);
      if (location.event >= length) return failure(`the last event is #${length - 1}`);
      return { ok: true, event: location.isShown ? location.event : shownEvent(trace, location.event) };
    }
    case 'earlier-step': {
      const event = findByPosition(trace, location.part, ({ length }) =>
        location.event < length ? location.event : -1,
      );
      return event >= 0 ? { ok: true, event } : failure(`there is no event #${location.event}`);
    }
    case 'span': {
      const event = findSpanEvent(trace, keyOfId(location.id));
      return event >= 0 ? { ok: true, event } : failure(`there is no span ${location.id.id} in this trace`);
    }
    case 'time': {
      if (trace.header.timed === false) return failure('this trace has no times');
      const destination = parseDestination(durationLiteral(location.us), trace, true);
      return destination.ok ? { ok: true, event: destination.event } : destination;
    }
    case 'event': {
      const event = findInSeveralRequests(trace, (counted) => find(counted, location.rule));
      if (event >= 0) return { ok: true, event };
      if (hasLostLine(trace, location.rule)) return failure(LOST_LINE);
      const { line: _, ...rule } = location.rule;
      return failure(`there is no ${formatRunLocation({ kind: 'event', rule })} in this run`);
    }
  }
}

function parseEventLocation(
  value: string,
  rest: readonly { readonly key: string; readonly value: string | undefined }[],
): RunLocationResult {
  const [, name = '', count] = /^([^:]*)(?::(\d{1,9}))?$/.exec(value) ?? [];
  const kind = EVENT_KINDS.find((each): each is EventKind => each === name);
  if (kind === undefined) {
    const suggestion = nearest(name, EVENT_KINDS);
    return failure(
      `“${(name || value).slice(0, 40)}” is no kind of event${suggestion === undefined ? '' : `; did you mean ${suggestion}?`}`,
    );
  }
  if (count !== undefined && Number(count) < 1) return failure('the first one is 1');
  const fields: { [field: string]: string } = {};
  for (const { key, value: text } of rest) {
    if (!(TEXT_RULE_FIELDS as readonly string[]).includes(key))
      return failure(`“${key.slice(0, 40)}” is no field of an event; there are ${TEXT_RULE_FIELDS.join(', ')}`);
    if (text === undefined || text === '') return failure(`${key}= says nothing`);
    if (Object.hasOwn(fields, key)) return failure(`${key} appears twice`);
    fields[key] = text;
  }
  return success({
    kind: 'event',
    rule: withParsedLine({ kind, ...fields, nth: count === undefined ? 1 : Number(count) }),
  });
}

function success(location: RunLocation): RunLocationResult {
  return { ok: true, place: location };
}

function failure(message: string): { readonly ok: false; readonly message: string } {
  return { ok: false, message };
}
