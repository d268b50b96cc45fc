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
  const maxY = Math.min(...stories.map((story) => story.maxY));
  if (endOf(fitted) > maxY + 1) return aligned(fitted, shared);
  for (let count = shared.length; count > 0; count--) {
    const wide = aligned(fitted, shared.slice(0, count));
    if (endOf(wide) <= maxY) return wide;
    const tight = aligned(tightest, shared.slice(0, count));
    if (endOf(tight) > maxY) continue;
    const ease = (maxY - endOf(tight)) / (endOf(wide) - endOf(tight));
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

function endOf([left, right]: RowYs): number {
  return Math.max(left.at(-1)!, right.at(-1)!);
}
