/** The numbered steps of a run, as the editor counts them when it opens the story. */
import { createFolds, isStoryFolded } from '../diagram/structure/folds';
import type { Fold } from '../diagram/structure/folds';
import { MAX_MOMENT_EVENTS, groupMoments, mainEventOf } from '../diagram/structure/moments';
import { roundedTime } from '../diagram/content/clocks/row-times';
import { firstWhere } from '../base/structures/binary-search';
import { captionSourceOf, stepCaption } from '../trace/labels/caption';
import { storyEvents } from '../trace/story/story';
import type { Trace } from '../trace/trace';

export interface Steps {
  readonly count: number;
  /** Whether an event is part of the story. */
  isShown(event: number): boolean;
  /** Returns the 1-based step of an event. An event that the story omits belongs to the step before it. */
  stepOf(event: number): number;
  /** Returns the visible events of a 1-based step. */
  eventsOf(step: number): readonly number[];
  /** Returns the event at which the editor stands in a step. */
  eventOf(step: number): number;
  /** Returns the last event of a step, including those that the story omits. */
  endOf(step: number): number;
  /** Returns the repeated exchange that a step stands for. */
  foldOf(step: number): Fold | undefined;
  captionOf(step: number): string;
  /** Returns the time of a step, with the digits that tell it apart from its neighbours. */
  timeOf(step: number): number;
}

/** `noted` lists the events with a pinned note, which the story always includes. */
export function stepsOf(
  trace: Trace,
  noted: readonly number[] = [],
  story: readonly number[] = storyEvents(trace, noted),
): Steps {
  const folds = createFolds();
  if (isStoryFolded(story.length, trace.header)) while (!folds.update(trace, true));
  const visible = story.filter((event, k) => folds.of(event) < 0 || folds.of(event) !== folds.of(story[k - 1] ?? -1));
  const moments =
    visible.length > MAX_MOMENT_EVENTS ? undefined : groupMoments(trace, visible, (event) => folds.of(event) >= 0);
  const eventsOf = (step: number): readonly number[] => moments?.all[step - 1]!.events ?? [visible[step - 1]!];
  const source = captionSourceOf(trace, noted);
  return {
    count: moments?.all.length ?? visible.length,
    isShown: (event) => story[firstWhere(0, story.length, (k) => story[k]! >= event)] === event,
    stepOf: (event) =>
      Math.max(1, moments ? moments.rowAt(event) + 1 : firstWhere(0, visible.length, (k) => visible[k]! > event)),
    eventsOf,
    eventOf: (step) => mainEventOf(trace, eventsOf(step)),
    endOf: (step) => (moments ? moments.all[step - 1]!.to - 1 : visible[step - 1]!),
    foldOf(step) {
      const fold = folds.of(eventsOf(step)[0]!);
      return fold < 0 ? undefined : folds.at(fold);
    },
    timeOf: (step) => roundedTime(moments, trace, eventsOf(step)[0]!),
    captionOf(step) {
      const fold = folds.of(eventsOf(step)[0]!);
      if (fold < 0) return stepCaption(source, eventsOf(step));
      const { label, rounds, messages, lost } = folds.at(fold);
      const losses =
        lost === undefined ? '' : `, and ${lost === messages ? 'all' : lost} of the ${messages} messages are lost`;
      return `${trace.labels[label] || 'The exchange'} repeats ${rounds} times${losses}.`;
    },
  };
}
