/** The steps of a recording whose unit is not the event: the operations of a span trace, or the lines of a diagram. */
import type { Incident, Lead } from '../../../src/trace/incident/incident';
import type { Move } from './step';

/** All steps are zero-based. The object is replaced when the list of steps changes. */
export interface RecordingSteps {
  readonly count: number;
  readonly current: number;
  /** The caption of the current step, or of the part of it that the user has selected. */
  readonly caption: string | undefined;
  /** The events that the current step highlights. */
  readonly highlighted: readonly number[];
  /** The time of the current step, if it may differ from that of the current event. */
  readonly us?: number | undefined;
  /** Set if the current step is a repetition, or is inside one. */
  readonly repetition?: { readonly isFolded: boolean; toggle(): void } | undefined;
  /** Set for the sequence diagram of a span trace. */
  readonly incident?: IncidentView;
  stepOf(event: number): number;
  captionOf(step: number): string;
  goTo(step: number): void;
}

interface IncidentView {
  /** It also has the current event. */
  readonly picture: Incident;
  /** The index of the marked finding, its chapter note, and the IDs of the opened folds. */
  readonly finding: number | undefined;
  readonly note: Lead['note'];
  readonly opened: readonly number[];
  readonly isAtResult: boolean;
  openFold(id: number): void;
}

/** Returns false for a move by events, such as the one to the next fault. */
export function moveInSteps(steps: RecordingSteps, move: Move): boolean {
  const { current, count } = steps;
  const targets: { readonly [M in Move]?: number } = {
    first: 0,
    back: Math.max(0, current - 1),
    forward: Math.min(count - 1, current + 1),
    last: count - 1,
  };
  const target = targets[move];
  if (target !== undefined) steps.goTo(target);
  return target !== undefined;
}
