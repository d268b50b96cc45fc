/** Positions the breaks that show the long waits of a short story. */
import type { Axis } from '../layout/axis';
import { RIGHTWARD_STRETCH } from '../layout/rightward';
import type { Card, WaitBreak } from '../layout/strips';
import type { Scene } from '../scene/scene';
import type { TimedBlock } from '../content/waits';
import { statedWaits } from '../content/waits';

/** Half the height of a break. */
export const BREAK_HALF_PX = 4;
/** The min distance from the middle of a break to a row. It leaves space for both texts in the gutter. */
export const BREAK_ROW_PX = 14;
const CARD_GAP_PX = 3;

export function breaksOf(
  { scene, axis, rightward }: { readonly scene: Scene; readonly axis: Axis; readonly rightward: boolean },
  blocks: readonly TimedBlock[],
  cards: readonly Card[],
): WaitBreak[] {
  return statedWaits(scene, axis, blocks).map(({ isBand, row }) => {
    const cardsPx = cards.flatMap(({ at, alongPx }) => (at === row ? alongPx / 2 + CARD_GAP_PX + BREAK_HALF_PX : []));
    return { row, isBand, abovePx: Math.max(BREAK_ROW_PX * (rightward ? RIGHTWARD_STRETCH : 1), ...cardsPx) };
  });
}
