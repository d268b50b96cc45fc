/** The events of a story as the editor shows them: a long story has one row for each repeated exchange. */
import type { SvgFold } from '../../formats/svg/options';
import type { Trace } from '../../trace/trace';
import { stepsOf } from '../../why/steps';

interface FoldedStory {
  readonly story: true;
  readonly events: readonly number[];
  readonly folds: readonly SvgFold[];
}

export function foldedStory(trace: Trace, noted: readonly number[] = []): FoldedStory {
  const steps = stepsOf(trace, noted);
  const numbers = Array.from({ length: steps.count }, (_, k) => k + 1);
  const folds = numbers.flatMap((step) => {
    const fold = steps.foldOf(step);
    return fold === undefined ? [] : [{ ...fold, event: steps.eventOf(step) }];
  });
  return { story: true, events: numbers.flatMap(steps.eventsOf), folds };
}
