import { firstWhere } from '../../base/structures/binary-search';
import type { Fold } from './folds';

/** Returns a lookup from an event to the fold that contains it. */
export function foldsByEvent(folds: readonly Fold[]): (event: number) => Fold | undefined {
  const sorted = [...folds].sort((a, b) => a.from - b.from);
  return (event) => {
    const next = firstWhere(0, sorted.length, (i) => sorted[i]!.to > event);
    const fold = sorted[next];
    return fold !== undefined && fold.from <= event ? fold : undefined;
  };
}
