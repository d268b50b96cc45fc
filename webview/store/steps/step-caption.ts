/** The caption of the current step, for the side area and for screen readers. */
import { clockTime } from '../../../src/base/clock-time';
import { stepCounter } from '../../../src/base/step-counter';
import { formatTime } from '../../../src/base/time';
import { eventSentence } from '../../../src/diagram/labels/event-labels';
import { roundedTime } from '../../../src/diagram/row-times';
import { captionOf, eventRef, isTimed } from '../event-labels';
import type { Run, Store } from '../store';
import { eventsOfStep, stepPosition } from './step-position';

export function currentCaption(store: Store, run: Run): string {
  const { step } = store;
  const events = eventsOfStep(store).filter((event) => run.seenBy?.knows(event) !== false);
  // The label of a delivery is in the details of its send.
  for (const event of events.flatMap((each) => [each, run.columns.partner[each]!]))
    if (event >= 0) run.details.want(event, event + 1);
  return events.length > 1
    ? captionOf(run, events)
    : eventSentence(eventRef(run, events[0] ?? step), run.details.get(step));
}

/** Example: `Step 2 of 9, 25 ms: shop receives Charge from alice`. */
export function stepSentence(store: Store, run: Run): string {
  const time = isTimed(run) ? `, ${timeText(store, store.step)}` : '';
  return `${stepCounter(stepPosition(store), run.complete).join('')}${time}: ${currentCaption(store, run)}`;
}

/** Formats the time of an event: as its log has it, or in a story with the precision of its rows. */
export function timeText({ run, visible }: Store, event: number, form?: 'dated'): string {
  const { info, columns } = run!;
  return (
    clockTime(info.header.start, columns.t[event]!, form) ?? formatTime(roundedTime(visible.moments, columns, event))
  );
}
