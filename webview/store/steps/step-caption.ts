/** The caption of the current step, for the side area and for screen readers. */
import { clockTime } from '../../../src/base/wording/clock-time';
import { formatDuration } from '../../../src/base/wording/duration';
import { stepCounter } from '../../../src/base/wording/step-counter';
import { formatTime } from '../../../src/base/wording/time';
import { eventSentence } from '../../../src/diagram/labels/event-labels';
import { roundedTime } from '../../../src/diagram/content/clocks/row-times';
import { stepCaption } from '../../../src/trace/labels/caption';
import { asSentence } from '../../../src/trace/labels/wording';
import { captionSource, eventRef, isTimed } from '../run/event-labels';
import type { Run, Store } from '../store';
import { eventsOfStep, stepPosition } from './step-position';

/** Max number of events of one step that a screen reader gets. The Events tab has the others. */
const MAX_SPOKEN_EVENTS = 20;

export function currentCaption(store: Store, run: Run): string {
  if (store.pairedSteps !== undefined) return store.pairedSteps.caption();
  if (store.recordingSteps !== undefined) return store.recordingSteps.caption ?? captionOf(run, [store.step]);
  const events = knownEvents(store, run);
  return captionOf(run, events.length > 0 ? events : [store.step]);
}

/** Returns the caption of the step that has an event. */
export function captionAt(store: Store, run: Run, event: number): string {
  const { recordingSteps: steps } = store;
  if (steps === undefined) return captionOf(run, eventsOfStep(store, event));
  return event === store.step ? currentCaption(store, run) : steps.captionOf(steps.stepOf(event));
}

/** Returns the caption of a step with these events. */
export function captionOf(run: Run, events: readonly number[]): string {
  requestDetails(run, events);
  return events.length > 1 || (events[0] === run.sentence?.event && run.seenBy?.knows(events[0]!) !== false)
    ? stepCaption(captionSource(run), events)
    : asSentence(sentenceOf(run, events[0]!));
}

function requestDetails({ columns, details }: Run, events: readonly number[]): void {
  // The label of a delivery is in the details of its send.
  for (const event of events.flatMap((each) => [each, columns.partner[each]!]))
    if (event >= 0) details.want(event, event + 1);
}

/** Example: `Step 2 of 9, 25 ms: The shop receives Charge from alice.` */
export function stepSentence(store: Store, run: Run): string {
  return `${positionText(store, run)}: ${currentCaption(store, run)}`;
}

/** Example: `Step 2 of 9, 25 ms` */
export function positionText(store: Store, run: Run): string {
  const time = isTimed(run) && store.pairedSteps === undefined ? `, ${timeText(store, store.step)}` : '';
  return `${stepCounter(stepPosition(store), run.complete).join('')}${time}`;
}

/** Returns a sentence for each event of the step that its caption omits, for those who cannot see the diagram. */
export function omittedSentences(store: Store, run: Run): string[] {
  if ((store.pairedSteps ?? store.recordingSteps) !== undefined) return [];
  const caption = currentCaption(store, run).toLowerCase();
  return knownEvents(store, run)
    .slice(0, MAX_SPOKEN_EVENTS)
    .map((event) => sentenceOf(run, event))
    .filter((text) => !caption.includes(text.toLowerCase()))
    .map(asSentence);
}

/** Returns the events of the current step that the active perspective knows. */
export function knownEvents(store: Store, run: Run): number[] {
  return eventsOfStep(store).filter((event) => run.seenBy?.knows(event) !== false);
}

function sentenceOf(run: Run, event: number): string {
  return eventSentence(eventRef(run, event), run.details.get(event));
}

/** Formats the time of an event: as its log has it, or in a story with the precision of its rows. */
export function timeText({ run, visible, step, recordingSteps }: Store, event: number, form?: 'dated'): string {
  const { info, columns } = run!;
  const us = event === step ? recordingSteps?.us : undefined;
  if (us !== undefined) return formatDuration(us);
  return (
    clockTime(info.header.start, columns.t[event]!, form) ?? formatTime(roundedTime(visible.moments, columns, event))
  );
}
