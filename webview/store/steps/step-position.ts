/** The position of the current step, which the toolbar, the slider and the note editor all show. */
import { isNodeView } from '../../../src/diagram/scene/viewpoint';
import { markOf } from '../../../src/diagram/structure/moments';
import { rowCount, rowsBefore } from '../../../src/diagram/structure/rows';
import type { StepPosition } from '../../../src/base/wording/step-counter';
import { KIND } from '../../../src/trace/trace';
import type { Store } from '../store';

/** Counts the rows of the story, or else all events. */
export function stepPosition(store: Store, event = store.step): StepPosition {
  const { run } = store;
  const storyPosition = store.rowInStory(event);
  const { row, rows } = storyPosition ?? { row: event + 1, rows: run?.columns.length ?? 0 };
  // Hide the length of the story in a node's perspective, because it would reveal how much is still to come.
  return storyPosition !== undefined && isNodeView(run?.seenBy) ? { row } : { row, rows };
}

/** Returns the visible events of a row, by default the current one, except those that a question hides. */
export function eventsOfStep(store: Store, step = store.step): readonly number[] {
  if (store.recordingSteps !== undefined) return withNotedEvents(store, step);
  const { moments } = store.visible;
  const events = moments?.all[moments.rowAt(step)]?.events;
  return events?.includes(step) === true ? events.filter((event) => event <= store.endOf(step)) : [step];
}

/** A step of a recording can have thousands of events, so it lists only those with a note. */
function withNotedEvents({ run, recordingSteps }: Store, event: number): number[] {
  const { stepOf } = recordingSteps!;
  const noted = run!.notes.map((note) => note.event).filter((each) => each >= 0 && stepOf(each) === stepOf(event));
  return [...new Set([event, ...noted])];
}

export function isFirstStep(store: Store): boolean {
  if (store.recordingSteps !== undefined) return store.recordingSteps.current === 0;
  const { pairedSteps } = store;
  const { rows, moments } = store.visible;
  const { step } = store;
  if (pairedSteps !== undefined) return pairedSteps.current === 0;
  return (moments === undefined ? rowsBefore(rows, step) : moments.rowAt(step)) <= 0;
}

export function isLastStep({ run, visible: { rows, moments }, step, pairedSteps, recordingSteps }: Store): boolean {
  const steps = pairedSteps ?? recordingSteps;
  if (steps !== undefined) return steps.current >= steps.count - 1;
  return moments === undefined
    ? rowsBefore(rows, step + 1) >= rowCount(rows, run?.columns.length ?? 0)
    : moments.rowAt(step) >= moments.all.length - 1;
}

/** Returns an event if it is part of a message. Otherwise returns a send in its mark, or a delivery, or the event. */
export function messageAt({ run, visible: { moments } }: Store, event: number): number {
  if (run === undefined || moments === undefined) return event;
  const { kind } = run.columns;
  if (kind[event] === KIND.send || kind[event] === KIND.deliver) return event;
  const mark = markOf(moments, run.columns, event);
  return mark.find((each) => kind[each] === KIND.send) ?? mark.find((each) => kind[each] === KIND.deliver) ?? event;
}
