/**
 * Lays out the strips, blocks and cards of one window of a diagram that is not a short story. Rows cannot grow here, so
 * a text that does not fit is omitted, and its event keeps its label. Widths and positions do not depend on the scroll
 * position.
 */
import { memoize } from '../../base/structures/memoize';
import { KIND } from '../../trace/trace';
import type { Frame } from '../frame/frame';
import { nodesIn } from '../content/text-frame';
import { markAt } from '../content/labels/calls';
import { yOf } from '../layout/axis';
import { laneX } from '../layout/lanes';
import type { Lanes } from '../layout/lanes';
import { blocksOf, hasBlockAt, hasBlocks } from '../content/periods';
import { PAD_PX, rightwardStripPx, stripOf, stripsOf } from './lane';
import { rangeOf } from './layout';
import type { StripOptions } from './layout';
import { placeLane } from './place';
import type { Range } from './place';
import { windowRange } from './window-range';
import { readingCards } from '../content/clocks/readings';
import { rejectionCards, rejectionOf } from '../content/rejections';
import { statesOf } from './state';
import type { Card } from '../layout/strips';
import { laneFiguresOf, valueChangesOf } from '../content/values';
import { BREAK_HALF_PX } from './breaks';

/** The share of the lane distance that a strip takes: in general, for a vector or hybrid clock, and when zoomed out. */
const SHARE = 0.42;
const MAX_SHARE = 0.62;
const FAR_SHARE = 0.88;
/** A narrow lane gives a larger share, up to the width of a word such as “candidate”. */
const WORD_PX = 66;
const MAX_PX = 132;

/** Returns lanes that know where they are wide, also outside the window, where the other end of an arrow may be. */
export function withWindowWidths(options: StripOptions, crowded: boolean): Lanes {
  const { scene, axis, clocks } = options;
  const { strips: _strips, ...lanes } = options.lanes;
  const halfPx = stripPxOf(options, crowded) / 2;
  const isAlwaysWide = memoize(
    (node: number) => (clocks.kind !== 'none' && clocks.kind !== 'recorded') || laneFiguresOf(scene, node).length > 0,
  );
  const needsWidth = (event: number): boolean =>
    (clocks.kind === 'recorded' && scene.columns.kind[event] === KIND.clock) ||
    hasBlockAt(scene, axis, event) ||
    rejectionOf(scene, event) !== undefined;
  const isWideAt = memoize((event: number) => markAt({ axis, scene }, event).some(needsWidth));
  return {
    ...lanes,
    halfPx: (node, event) =>
      isAlwaysWide(node) || (event === undefined ? hasBlocks(scene, node) : isWideAt(event)) ? halfPx : 0,
  };
}

function stripPxOf({ lanes: { lanePx }, rightward, clocks }: StripOptions, crowded: boolean): number {
  if (rightward && !crowded) return rightwardStripPx(lanePx);
  // When zoomed out, a block must be wider than the density bars to be visible.
  const share = crowded ? FAR_SHARE : clocks.kind === 'vector' || clocks.kind === 'hybrid' ? MAX_SHARE : SHARE;
  return 2 * Math.round(Math.max(Math.min(WORD_PX, lanePx * MAX_SHARE), Math.min(MAX_PX, lanePx * share)) / 2);
}

/** Call after the ticks are drawn, which the texts avoid. `folds` are the events that stand for the window's folds. */
export function withWindowStrips(frame: Frame, folds: readonly number[]): Lanes {
  const { axis, scene, crowded, ruler, rightward } = frame;
  const range = windowRange(frame);
  const widthPx = stripPxOf(frame, crowded);
  const nodes = nodesIn(frame);
  const values = valueChangesOf(scene, range, crowded ? [] : nodes);
  const cards = [
    ...readingCards(scene, range, frame.clocks, (text) => rightward || ruler.widthPx(text) <= widthPx - PAD_PX),
    ...rejectionCards(scene, range),
  ];
  const lanes = nodes.map((node) => {
    const figures = crowded ? [] : laneFiguresOf(scene, node);
    const role = { figures, keys: [], declaredCount: 0 };
    const blocks = blocksOf(scene, range, node);
    const content = {
      node,
      blocks: crowded ? blocks.map((block) => ({ ...block, items: [] })) : blocks,
      cards: cards.filter(({ event }) => scene.columns.node[event] === node),
      strips: figures.length === 0 ? [] : [statesOf(role, values.get(node) ?? [], rangeOf(scene, range, node))],
    };
    return stripOf(frame, range, content, widthPx);
  });
  const taken = folds.map((event): Range => [yOf(axis, event) - axis.rowPx / 2, yOf(axis, event) + axis.rowPx / 2]);
  taken.push(...frame.waits.map(({ y }): Range => [y - BREAK_HALF_PX, y + BREAK_HALF_PX]));
  // An export cannot be scrolled to the rest of a text.
  if (frame.printed !== undefined) taken.push([-Infinity, frame.top], [range.end + PAD_PX, Infinity]);
  const placed = lanes.flatMap((strip) => {
    const x = laneX(frame.lanes, strip.node);
    const signs = frame.spots.filter((spot) => spot.x === x).map(({ y }) => y);
    return placeLane({ ...strip, cards: strip.cards.filter(isComplete) }, { x, yOf: (y) => y, signs, taken });
  });
  const texts = placed.map(({ content }) => content);
  return { ...frame.lanes, strips: { ...stripsOf(lanes, texts), placed } };
}

/** A truncated reading or comparison says less than the label that it would replace. */
function isComplete({ typeset }: Card): boolean {
  return typeset.pieces.every((piece) => !('text' in piece && piece.text.endsWith('…')));
}
