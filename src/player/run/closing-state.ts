/** Selects the step whose state the figures show beside the sentence at the end of a run. */
import { shownSentence } from '../../diagram/content/result/sentence';
import { closesAtSentence } from '../../trace/figures/closing-state';
import type { OpenRun } from './open-run';

export function stepOfClosingState({ point, steps, scene, trace }: OpenRun): number {
  const last = steps.length - 1;
  if (point === undefined) return last;
  return closesAtSentence(trace.header, trace, shownSentence(scene)!.event, steps[point]!.events) ? point : last;
}
