/** The clock ruler or the tallies of a saved or printed picture. */
import type { Foot } from '../../diagram/foot/foot';
import type { FigureBlock } from './figures';
import { svgTextOf } from './node-text';
import { px } from './xml';

const MARGIN_PX = 6;

/** Returns the foot after the event `last`. A still picture reserves no space for a foot that is empty. */
export function footBlock(foot: Foot | undefined, last: number): FigureBlock {
  const svg = svgTextOf(foot?.draw(last) ?? []);
  if (foot === undefined || svg === '') return { heightPx: 0, draw: () => '' };
  return { heightPx: foot.heightPx + MARGIN_PX, draw: (y) => `<g transform="translate(0 ${px(y)})">${svg}</g>\n` };
}
