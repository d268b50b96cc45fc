/** Draws the periods of the lanes. Their names are rows. */
import type { Block } from '../../content/sequence/rows';
import { blockBox, isOutage } from '../layout/block-boxes';
import { padded } from '../layout/metrics';
import type { Box } from '../layout/metrics';
import type { SequenceLayout } from '../layout/plan';
import { node, rect } from './svg-node';
import type { SvgNode } from './svg-node';

const LABELS: { readonly [Kind in Block['kind']]?: string } = { down: 'down', paused: 'paused', waits: 'waiting' };
const WIDTH_PX = 16;
/** The distance from the lane to the baseline of a label. */
const BASELINE_PX = 4;
/** The space that a label needs along its column. */
const LABEL_PX = 52;
/** A long column repeats its label at about this distance, so that one is always on screen. */
const LABEL_INTERVAL_PX = 220;

export function drawBlocks(layout: SequenceLayout): SvgNode[] {
  const { blocks } = layout.diagram;
  const isWide = layout.lanes.blocks.length > 0;
  // A leader that is paused keeps its role, so the bar of the outage is in front of that of the role.
  const ordered = isWide ? blocks : blocks.toSorted((a, b) => barLayerOf(a) - barLayerOf(b));
  const boxes = ordered.map((block) => blockBox(layout, block));
  return ordered.flatMap((block, k) => [
    rect(`seq-block ${blockClass(block) || (isWide ? '' : 'seq-narrow')}`, boxes[k]!, 2),
    ...(block.end === undefined ? [openEnd(boxes[k]!)] : []),
    ...repeatedLabels(layout, block, boxes[k]!, boxes.slice(k + 1)),
  ]);
}

export function blockClass({ isMinor, kind }: Pick<Block, 'isMinor' | 'kind'>): string {
  if (isMinor) return 'seq-minor';
  if (kind === 'down') return 'seq-outage down';
  if (kind === 'timer') return 'seq-timer';
  return kind === 'slow' || isOutage({ kind }) ? 'seq-outage' : '';
}

/** Covers the lower border of a block that continues, because that border would look like its end. */
function openEnd({ left, right, bottom }: Box): SvgNode {
  return rect('seq-paper', padded({ left, right, top: bottom, bottom }, 1, 2));
}

function barLayerOf({ kind }: Block): number {
  return ['waits', 'paused', 'down'].indexOf(kind);
}

/** A wide block needs a label only where its name has scrolled out of view. */
function repeatedLabels(
  { boxes, diagram, lanes, scrolls }: SequenceLayout,
  block: Block,
  { top, bottom }: Box,
  covering: readonly Box[],
): SvgNode[] {
  const { end = Infinity, kind, lane, start } = block;
  const [label, isWide] = [LABELS[kind], lanes.blocks.length > 0];
  if (label === undefined || (isWide && !scrolls)) return [];
  // The bar of an operation would cover a label on the lane.
  const hasBar = diagram.bars.some((bar) => bar.lane === lane && bar.from < end && bar.to > start + 1);
  const x = lanes.xOf(lane) - (hasBar ? WIDTH_PX : 0);
  const firstY = isWide ? top + 2 * LABEL_INTERVAL_PX : boxes[start]!.bottom;
  if (firstY + LABEL_PX > bottom) return [];
  const taken = [...covering, ...boxes.slice(start).flatMap(({ parts }) => parts)];
  return labelPositions(x, firstY, bottom, taken).map((y) =>
    node('text', 'seq-text seq-outage-label', { transform: `translate(${x + BASELINE_PX} ${y}) rotate(-90)` }, label),
  );
}

/** Returns the centres of the labels, in the stretches of the column that no line crosses. */
function labelPositions(x: number, top: number, bottom: number, taken: readonly Box[]): number[] {
  const crossing = taken
    .filter((part) => part.left <= x + WIDTH_PX / 2 && part.right >= x - WIDTH_PX / 2 && part.top < bottom)
    .sort((a, b) => a.top - b.top);
  const positions: number[] = [];
  let y = top;
  for (const line of [...crossing, { top: bottom, bottom }]) {
    for (; y + LABEL_PX <= line.top; y += LABEL_INTERVAL_PX) positions.push(y + LABEL_PX / 2);
    y = Math.max(y, line.bottom);
  }
  return positions;
}
