/** Resolves the event of a written prediction: a selector as in a note, or an input of “Go to” such as `timer:2`. */
import { eventNumber } from '../../base/wording/count';
import { readSelector } from '../../scenario/parse/overrides';
import { authoredLinesOf, lineIndexOf } from '../../trace/authored';
import { parseDestination } from '../../trace/find/go-to';
import type { Destination } from '../../trace/find/go-to';
import { find } from '../../trace/match';
import type { Trace } from '../../trace/trace';
import { shownEvent, writtenTraceOf } from '../../trace/written-trace';

/** The braces of a selector are optional. */
const SELECTOR = /^\s*\{|\bkind\s*:/;
const EVENT_NUMBER = /^[#\s\d,]+$/;

/** Returns the first hidden event. A line of an author's diagram is one step, so all of it is hidden. */
export function predictedEvent(text: string, trace: Trace): Destination {
  const found = SELECTOR.test(text) ? selectedEvent(text, trace) : destinationIn(text, trace);
  const lines = authoredLinesOf(trace);
  if (!found.ok || lines === undefined) return found;
  return { ok: true, event: Math.min(found.event, lines[lineIndexOf(lines, found.event)]!.event) };
}

/**
 * Returns a warning if an event number selects another line than the same number in the gutter, which counts the events
 * of signs.
 */
export function numberingWarning(text: string, trace: Trace): string | undefined {
  const lines = authoredLinesOf(trace);
  const [predicted, inGutter] = [predictedEvent(text, trace), parseDestination(text, trace, false)];
  if (!EVENT_NUMBER.test(text) || lines === undefined || !predicted.ok || !inGutter.ok) return undefined;
  if (lineIndexOf(lines, predicted.event) === lineIndexOf(lines, inGutter.event)) return undefined;
  return [
    `The prediction from ${text} stops before the event that the event list numbers ${eventNumber(predicted.event)},`,
    'because a question counts each Mermaid note with a symbol as one event.',
    'To avoid the ambiguity, use a selector, such as `{ kind: deliver, type: Reply }`, or `note:2`.',
  ].join(' ');
}

function selectedEvent(text: string, trace: Trace): Destination {
  const { value: rule, problems } = readSelector(text.includes('{') ? text : `{ ${text} }`);
  if (rule === undefined) {
    const { message, suggestion } = problems.find(({ severity }) => severity === 'error')!;
    return { ok: false, message: `${message}${suggestion === undefined ? '.' : `; did you mean ${suggestion}?`}` };
  }
  const event = find(trace, rule);
  return event < 0 ? { ok: false, message: 'No event matches this selector.' } : { ok: true, event };
}

/** A number counts the written events of a diagram. Those have no `crash:1`, which only a note's sign adds. */
function destinationIn(text: string, trace: Trace): Destination {
  const isTimed = trace.header.timed !== false;
  const written = parseDestination(text, writtenTraceOf(trace), isTimed);
  return written.ok ? { ok: true, event: shownEvent(trace, written.event) } : parseDestination(text, trace, isTimed);
}
