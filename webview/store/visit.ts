/** Locates the current step relative to the question of a first visit. */
import { nearestVisible } from '../../src/diagram/structure/rows';
import { feedbackStep } from '../../src/trace/feedback-step';
import type { PosedPrediction } from '../../src/rpc/prediction';
import { isLastStep, stepPosition } from './steps/step-position';
import type { Store } from './store';

/** The value of `visitChoice` before the answer. */
export const UNANSWERED = -1;

export interface Answer {
  readonly prediction: PosedPrediction;
  /** The zero-based choice. */
  readonly chosen: number;
}

/** Returns true if the current step asks an unanswered question. */
export function isAtQuestion(store: Store): boolean {
  return store.run?.visit?.limit !== undefined && isLastStep(store);
}

/** Returns 0 at the step of the question, and a negative number before it. */
export function stepsSinceQuestion(store: Store, { lastShown }: PosedPrediction): number {
  return stepPosition(store).row - stepPosition(store, lastShown).row;
}

/** Returns 0 at the step that shows the feedback on an answer, and a negative number after it. */
export function stepsToFeedback(store: Store, { lastShown, deciding }: PosedPrediction): number {
  const rowOf = (event: number): number => stepPosition(store, event).row;
  const { row, rows = Infinity } = stepPosition(store);
  return feedbackStep(rowOf(lastShown), rowOf(deciding), rows) - row;
}

/** Returns a visible event of the question's step. */
export function eventOfQuestion({ visible }: Store, { lastShown }: PosedPrediction): number {
  return Math.min(lastShown, nearestVisible(visible.rows, lastShown));
}
