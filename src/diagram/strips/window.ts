/**
 * Lays out the strips, blocks and cards of one window of a diagram that is not a short story. Rows cannot grow here, so
 * a text that does not fit is omitted, and its event keeps its label. Widths and positions do not depend on the scroll
 * position.
 */
import { addTo } from '../../base/collections';
import { KIND } from '../../trace/trace';
import type { Frame } from '../frame';
import { nodesIn } from '../frame';
import { markAt } from '../labels/calls';
import { yOf } from '../layout/axis';
import { laneX } from '../layout/lanes';
import type { Lanes } from '../layout/lanes';
import { blocksOf, hasBlockAt, hasBlocks } from './blocks';
import { PAD_PX, rightwardStripPx, stripOf, stripsOf } from './lane';
import { startOf } from './layout';
import type { StripOptions } from './layout';
import { GAP_PX, MARK_HALF_PX, freeRanges } from './place';
import type { Range } from './place';
import { windowRange } from './range';
import { readingCards } from './readings';
import { rejectionCards, rejectionOf } from './rejections';
import { statesOf } from './state';
import type { Card, LaneStrip, Placed } from './strip';
import { laneFiguresOf, valueChangesOf } from './values';

/** The share of the lane distance that a strip takes: in general, for a vector or hybrid clock, and when zoomed out. */
const SHARE = 0.42;
const MAX_SHARE = 0.62;
const FAR_SHARE = 0.88;
/** A narrow lane gives a larger share, up to the width of a word such as “candidate”. */
const WORD_PX = 66;
const MAX_PX = 132;
/** The kinds of events whose marks are in the middle of a wide lane. */
const CENTRED: ReadonlySet<number> = new Set([KIND.crash, KIND.restart, KIND.pause, KIND.resume, KIND.violation]);

/** Returns lanes that know where they are wide, also outside the window, where the other end of an arrow may be. */
export function withWindowWidths(options: StripOptions, crowded: boolean): Lanes {
  const { scene, axis, clocks } = options;
  const { strips: _strips, ...lanes } = options.lanes;
  const halfPx = stripPxOf(options, crowded) / 2;
  const isAlwaysWide = memoized(
    (node) => (clocks.kind !== 'none' && clocks.kind !== 'recorded') || laneFiguresOf(scene, node).length > 0,
  );
  const needsWidth = (event: number): boolean =>
    (clocks.kind === 'recorded' && scene.columns.kind[event] === KIND.clock) ||
    hasBlockAt(scene, axis, event) ||
    rejectionOf(scene, event) !== undefined;
  const isWideAt = memoized((event) => markAt({ axis, scene }, event).some(needsWidth));
  return {
    ...lanes,
    halfPx: (node, event) =>
      isAlwaysWide(node) || (event === undefined ? hasBlocks(scene, node) : isWideAt(event)) ? halfPx : 0,
  };
}

function memoized(isTrue: (key: number) => boolean): (key: number) => boolean {
  const results = new Map<number, boolean>();
  return (key) => {
    let result = results.get(key);
    if (result === undefined) results.set(key, (result = isTrue(key)));
    return result;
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
    const isTinted = scene.tracks.of('role', node).length === 0 || figures[0]?.is !== 'boxes';
    const role = { figures, keys: [], declaresKeys: false, isTinted };
    const blocks = blocksOf(scene, range, node);
    const content = {
      node,
      blocks: crowded ? blocks.map((block) => ({ ...block, items: [] })) : blocks,
      cards: cards.filter(({ event }) => scene.columns.node[event] === node),
      strips: figures.length === 0 ? [] : [statesOf(role, values.get(node) ?? [], startOf(scene, range, node))],
    };
    return stripOf(frame, range, content, widthPx);
  });
  const signs = signsOf(frame);
  const acrossLanes = folds.map((event): Range => around(yOf(axis, event), axis.rowPx / 2));
  // An export cannot be scrolled to the rest of a text.
  if (frame.printed !== undefined) acrossLanes.push([-Infinity, frame.top]);
  const placed = lanes.flatMap((strip) => {
    const x = laneX(frame.lanes, strip.node);
    return placeLane(strip, x, [...acrossLanes, ...(signs.get(x) ?? [])]);
  });
  const texts = placed.map(({ content }) => content);
  return { ...frame.lanes, strips: { ...stripsOf(lanes, texts), placed } };
}

/** Returns the ranges that ticks and marks take in the middle of each lane, by its x. */
function signsOf({ axis, events, lanes, scene: { columns }, spots }: Frame): ReadonlyMap<number, readonly Range[]> {
  const signs = new Map<number, Range[]>();
  for (const { x, y } of spots) addTo(signs, x, around(y, MARK_HALF_PX));
  for (const event of events)
    if (CENTRED.has(columns.kind[event]!))
      addTo(signs, laneX(lanes, columns.node[event]!), around(yOf(axis, event), MARK_HALF_PX));
  return signs;
}

function around(y: number, halfPx: number): Range {
  return [y - halfPx, y + halfPx];
}

/** A truncated reading or comparison says less than the label that it would replace. */
function isComplete({ typeset }: Card): boolean {
  return typeset.pieces.every((piece) => !('text' in piece && piece.text.endsWith('…')));
}

/** Texts ignore the arrows, and cover them with a plate. */
function placeLane({ node, cards, captions }: LaneStrip, x: number, taken: Range[]): readonly Placed[] {
  const placed: Placed[] = [];
  const place = (content: Placed['content'], from: number, to: number): void => {
    const near = taken.filter(([a, b]) => b > from && a < to);
    const top = freeRanges(from, to, near).find(([a, b]) => b - a >= content.alongPx - 0.01)?.[0];
    if (top === undefined) return;
    placed.push({ content, node, x, top });
    taken.push([top - 1, top + content.alongPx + 1]);
  };
  // A card may move off the centre as long as its mark stays on its edge.
  for (const card of cards.filter(isComplete)) place(card, card.at - card.alongPx / 2, card.at + card.alongPx - GAP_PX);
  for (const caption of captions) place(caption, caption.from + GAP_PX, caption.to - GAP_PX);
  return placed;
}
