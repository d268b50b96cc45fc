/** Finds the event that has the ring of a story. The reader must be able to see what happened there. */
import { isFinalCheck } from '../../../trace/final-checks';
import { KIND } from '../../../trace/trace';
import type { EventDetails } from '../../../trace/trace';
import { markAt } from '../labels/calls';
import type { RowAxis } from '../../structure/row-axis';
import { isHidden } from '../../structure/rows';
import { eventsAtMark } from '../../structure/positions';
import type { Scene } from '../../scene/scene';
import { shownSentence, recovers } from './sentence';
import type { TextFrame } from '../text-frame';
import { momentsOf } from '../../structure/row-axis';

interface Story {
  readonly scene: Scene;
  /** An axis with moments. */
  readonly axis: RowAxis;
}

/** The faults that have a mark. A partition has none, but the messages that it stops do. */
const FAULTS: ReadonlySet<number> = new Set([KIND.lose, KIND.crash, KIND.pause, KIND['clock-set']]);

/** Returns the event to which an ending scrolls. The ring of a final check can be far above that check. */
export function endingEventOf(story: Story, result: number): number {
  const ring = story.axis.moments === undefined ? -1 : ringEventOf(story, result);
  return ring < 0 ? result : ring;
}

/** Returns the event that shows a violation, and any other event itself. Returns -1 until the details are loaded. */
export function ringEventOf(story: Story, event: number): number {
  const { columns, info } = story.scene;
  // Nothing has gone wrong if the run only ends too early, so the ring is where it ends.
  if (recovers(story.scene, event)) return highlightedEvent(story, event);
  if (isFinalCheck(columns, info.header, event)) return evidenceOf(story, event);
  const cause = columns.cause[event]!;
  const isAtLoss = columns.kind[event] === KIND.violation && columns.kind[cause] === KIND.lose;
  return isAtLoss && markAt(story, event).length === 1 && !isHidden(story.axis.rows, cause) ? cause : event;
}

/**
 * Returns the last evidence of a final check. If some of it has no mark, such as the replica that never got a write, or
 * if all of it precedes its cause, the last fault is what the reader can see of the failure.
 */
function evidenceOf({ scene, axis }: Story, check: number): number {
  const { columns, details } = scene;
  const { kind, partner } = columns;
  details.want(check, check + 1);
  const evidence = (details.get(check) as EventDetails['violation'] | undefined)?.events;
  if (evidence === undefined) return -1;
  const isMark = (event: number): boolean => ![KIND.violation, KIND.partition, KIND.heal].includes(kind[event]!);
  const marks = evidence.map((event) => {
    // An operation is judged by its result.
    const end = kind[event] === KIND.invoke && partner[event]! > event ? partner[event]! : event;
    return isMark(end) && !isHidden(axis.rows, end) ? end : (eventsAtMark(axis, end).findLast(isMark) ?? -1);
  });
  const last = marks.reduce((a, b) => Math.max(a, b), -1);
  if (last >= firstCauseOf(scene, check) && !marks.includes(-1)) return last;
  const visible = axis.moments!.all.flatMap(({ events }) => events.filter(isMark));
  const isFault = (event: number): boolean =>
    FAULTS.has(kind[event]!) &&
    (details.get(event) as Partial<EventDetails['lose']> | undefined)?.reason !== 'in-flight';
  return visible.findLast(isFault) ?? (last >= 0 ? last : (visible.at(-1) ?? check));
}

/** Returns the first fault that the verdict highlights as the cause of a check, or else the first fault of the run. */
function firstCauseOf(scene: Scene, check: number): number {
  const { kind, faults } = scene.columns;
  const sentence = shownSentence(scene);
  const highlighted = sentence?.event === check ? (sentence.highlight?.events ?? []) : [];
  const causes = highlighted.filter((event) => FAULTS.has(kind[event]!));
  return causes.length > 0 ? Math.min(...causes) : Math.max(0, faults.at(0));
}

/** Whether a violation is drawn nowhere on the lane that the trace records it on. */
export function isUnmarkedCheck({ scene: { columns, info }, axis }: Story, event: number): boolean {
  const row = axis.spacing === 'even' ? axis.moments?.all.at(-1) : undefined;
  return (
    row !== undefined && isFinalCheck(columns, info.header, event) && columns.kind[row.events[0]!] !== KIND.violation
  );
}

/** Returns the event that the highlight of the current step is on. A final check highlights the row that it has joined. */
export function highlightedEvent(story: Story, step: number): number {
  if (!isUnmarkedCheck(story, step)) return step;
  return story.axis
    .moments!.all.at(-1)!
    .events.findLast((event) => story.scene.columns.kind[event] !== KIND.violation)!;
}

/** Returns the event that has the ring of the sentence, or -1. */
export function ringedEvent(frame: TextFrame): number {
  const event = shownSentence(frame.scene)?.event ?? -1;
  if (event < 0 || isHidden(frame.axis.rows, event)) return -1;
  return momentsOf(frame.axis) === undefined ? event : ringEventOf(frame, event);
}

/** Whether the ring is on an earlier fault, because the result itself has no mark. */
export function isRingAtCause(frame: TextFrame): boolean {
  const { columns, info } = frame.scene;
  const event = shownSentence(frame.scene)?.event ?? -1;
  return isFinalCheck(columns, info.header, event) && FAULTS.has(columns.kind[ringedEvent(frame)]!);
}
