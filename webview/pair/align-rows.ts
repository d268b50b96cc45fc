/** Spaces the rows of two stories, so that the steps that advance together are at the same height. */
import { SIDES, mapPair } from '../../src/base/pair';
import type { Pair } from '../../src/base/pair';
import { moveRows } from '../../src/diagram/placement/row-space';
import type { StoryRows } from '../diagram/viewport/story-fit';

type RowYs = Pair<readonly number[]>;

/** `shared` has the rows to align, in order. The last of them stay unaligned if a story would otherwise have to scroll. */
export function alignRows(stories: Pair<StoryRows>, shared: readonly Pair<number>[]): RowYs {
  const fitted = mapPair(stories, ({ ys }) => ys);
  const tightest = mapPair(stories, (story) => story.tightestYs());
  // A story that already scrolls has no limit.
  const maxYs = mapPair(stories, ({ ys, maxY }) => (ys.at(-1)! > maxY + 1 ? Infinity : Math.max(maxY, ys.at(-1)!)));
  const excessPx = (rows: RowYs): number => Math.max(...SIDES.map((side) => rows[side].at(-1)! - maxYs[side]));
  for (let count = shared.length; count > 0; count--) {
    const wide = aligned(fitted, shared.slice(0, count));
    if (excessPx(wide) <= 0) return wide;
    const tight = aligned(tightest, shared.slice(0, count));
    if (excessPx(tight) > 0) continue;
    const ease = excessPx(tight) / (excessPx(tight) - excessPx(wide));
    return mapPair(tight, (ys, side) => ys.map((y, row) => y + (wide[side][row]! - y) * ease));
  }
  return fitted;
}

function aligned(rows: RowYs, shared: readonly Pair<number>[]): RowYs {
  const ys = mapPair(rows, (each) => [...each]);
  for (const pair of shared) {
    const y = Math.max(ys[0][pair[0]]!, ys[1][pair[1]]!);
    for (const side of SIDES) moveRows(ys[side], pair[side], y - ys[side][pair[side]]!);
  }
  return ys;
}
