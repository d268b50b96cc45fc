/** Returns the step that shows the feedback on an answer: the deciding step, but not that of the question. */
export function feedbackStep(questionStep: number, decidingStep: number, lastStep: number): number {
  return Math.min(lastStep, Math.max(questionStep + 1, decidingStep));
}
