/** Spreads the lanes over the width of the view. Each gap first gets what its texts need, and the rest evens them out. */
import { firstWhere } from '../../../base/structures/binary-search';
import { ICON_PX } from '../../content/heads/icons';
import type { Head, Row } from '../../content/sequence/rows';
import { blockWidthsOf, insetOf } from './block-widths';
import type { BlockWidths } from './block-widths';
import { gutterWidthPx, sideSignsPx } from './call-signs';
import { ARC, RING_PAD_PX } from './metrics';
import type { Fonts } from './metrics';
import { wrapRow } from './row-text';
import { REMARK_GAP_PX, textSpaceOf } from './text-space';

export const ICON_GAP_PX = 4;
/** The line lengths that are tried, for each gap that a text spans. */
const LENGTHS_PX = [240, 190, 160, 135, 115, 100, 88, 76];
/** A note spans two gaps, but a box of that width would hide its lane. */
const NOTE_GAPS = 1.5;
/** The line lengths that are tried for the names of blocks, each with the shortest lines that it may force on other texts. */
const BLOCK_LENGTHS_PX = [
  { name: 150, others: 190 },
  { name: 112, others: 135 },
  { name: 72, others: 100 },
];
/** The min distance from a block to the next block or lifeline, and to a wall or the edge of the picture. */
const BLOCK_GAP_PX = { lane: 24, edge: 5 };
const MAX_GAP_PX = 310;
const MIN_HEAD_PX = 64;
const HEAD_GAP_PX = 10;
const MIN_MARGIN_PX = 14;
/** The width of a margin, relative to that of a gap between two lanes. */
const MARGIN_WEIGHT = 0.4;

export interface Lanes {
  readonly count: number;
  readonly widthPx: number;
  readonly blocks: BlockWidths;
  /** Returns the x of a lane, a wall or an edge of the picture. */
  xOf(position: number): number;
}

/** The min distance between two positions. */
interface Need {
  readonly from: number;
  readonly to: number;
  readonly px: number;
}

/** The result is wider than the view if even the shortest lines do not fit. */
export function spreadLanes(
  heads: readonly Head[],
  rows: readonly Row[],
  viewPx: number,
  fonts: Fonts,
  allowsBlocks: boolean,
): Lanes {
  const gutterPx = gutterWidthPx(rows, fonts);
  const lanes = spreadBesideGutter(heads, rows, viewPx - gutterPx, fonts, allowsBlocks, gutterPx);
  if (gutterPx === 0) return lanes;
  return { ...lanes, widthPx: lanes.widthPx + gutterPx, xOf: (position) => lanes.xOf(position) + gutterPx };
}

function spreadBesideGutter(
  heads: readonly Head[],
  rows: readonly Row[],
  viewPx: number,
  fonts: Fonts,
  allowsBlocks: boolean,
  gutterPx: number,
): Lanes {
  const count = heads.length;
  const gapsWith = (blocks: BlockWidths, tried: readonly number[]): number[] => {
    const fixedNeeds = [
      ...headNeeds(heads, fonts, gutterPx),
      ...rows.flatMap((row) => [
        ...signNeeds(row, fonts, blocks),
        ...blockNeeds(row, blocks),
        ...sideSignNeeds(row, count, fonts),
      ]),
    ];
    const lengths = sum(gapsFor(fixedNeeds, count)) > viewPx ? tried.slice(-2, -1) : tried;
    const texts = rows.filter((row) => row.is === 'arrow' || row.edge === undefined || blocks.length === 0);
    let gaps: number[] = [];
    for (const lengthPx of lengths) {
      gaps = gapsFor([...fixedNeeds, ...texts.map((row) => textNeed(row, count, lengthPx, fonts, blocks))], count);
      if (sum(gaps) <= viewPx) break;
    }
    return gaps;
  };
  const hasBlocks = allowsBlocks && rows.some(({ blockLanes }) => blockLanes.length > 0);
  for (const { name, others } of hasBlocks ? BLOCK_LENGTHS_PX : []) {
    const blocks = blockWidthsOf(rows, count, name, fonts);
    const gaps = gapsWith(blocks, LENGTHS_PX.filter((px) => px >= others).slice(-3));
    if (sum(gaps) <= viewPx) return lanesOf(gaps, viewPx, blocks);
  }
  return lanesOf(gapsWith([], LENGTHS_PX), viewPx, []);
}

function lanesOf(gaps: readonly number[], viewPx: number, blocks: BlockWidths): Lanes {
  const count = gaps.length - 1;
  const xs = [0];
  for (const gap of evenedOut(gaps, viewPx, blocks)) xs.push(xs.at(-1)! + gap);
  const xOf = (position: number): number =>
    Math.round((xs[Math.floor(position) + 1]! + xs[Math.ceil(position) + 1]!) / 2);
  return { count, widthPx: xOf(count), blocks, xOf };
}

function headWidthPx({ hasIconAbove, name, subtitles }: Head, { bold, regular }: Fonts): number {
  const iconPx = hasIconAbove === true ? 0 : ICON_PX + ICON_GAP_PX;
  const namePx = iconPx + Math.max(...name.map((line) => bold.widthPx(line)));
  return Math.max(MIN_HEAD_PX, namePx, ...subtitles.map((text) => regular.widthPx(text)));
}

/** The first head can extend over the gutter. */
function headNeeds(heads: readonly Head[], fonts: Fonts, gutterPx: number): Need[] {
  const halves = heads.map((head) => (headWidthPx(head, fonts) + HEAD_GAP_PX) / 2);
  return [...halves, 0].map((half, lane) => ({
    from: lane - 1,
    to: lane,
    px: lane === 0 ? Math.max(MIN_MARGIN_PX, half - gutterPx) : half + halves[lane - 1]!,
  }));
}

/** Only the edge of a block or the title of a wall can bring two of those signs side by side. */
function blockNeeds(row: Row, blocks: BlockWidths): Need[] {
  if (row.is === 'arrow' || blocks.length === 0 || (row.look !== 'edge' && row.look !== 'wall')) return [];
  const { bounds, position } = row;
  const isLane = (each: number): boolean => blocks[each] !== undefined;
  return (row.look === 'wall' ? [position - 0.5, position + 0.5] : bounds).map((bound) => ({
    from: Math.min(bound, position),
    to: Math.max(bound, position),
    px:
      (blocks[position] ?? 0) +
      insetOf(row, bound, blocks) +
      BLOCK_GAP_PX[isLane(bound) && isLane(position) ? 'lane' : 'edge'],
  }));
}

function signNeeds(row: Row, { regular }: Fonts, blocks: BlockWidths): Need[] {
  if (row.is === 'note') return [];
  const { end, from, remark, to } = row;
  const needs = from === to ? [{ from, to: to + 1, px: insetOf(row, from, blocks) + ARC.widthPx + REMARK_GAP_PX }] : [];
  if (remark === undefined || end !== 'head') return needs;
  const left = from < to ? to : to - 1;
  return [...needs, { from: left, to: left + 1, px: regular.widthPx(remark) + 2 * REMARK_GAP_PX }];
}

/** The signs beyond an arrowhead may cross other lifelines, but not the edge of the picture. */
function sideSignNeeds(row: Row, laneCount: number, fonts: Fonts): Need[] {
  const px = sideSignsPx(row, fonts) + RING_PAD_PX.x;
  if (row.is === 'note' || px === RING_PAD_PX.x) return [];
  return [row.from <= row.to ? { from: row.to, to: laneCount, px } : { from: -1, to: row.to, px }];
}

function textNeed(row: Row, laneCount: number, lengthPx: number, fonts: Fonts, blocks: BlockWidths): Need {
  const { font, from, leftPx, padPx, rightPx, to } = textSpaceOf(row, laneCount, fonts, blocks);
  const innerGaps = Math.max(1, Math.min(to, laneCount - 1) - Math.max(from, 0));
  const gapCount = row.is === 'note' && row.lastLane === undefined ? Math.min(NOTE_GAPS, innerGaps) : innerGaps;
  // An error has several lines, and would become a tall column between two near lanes.
  const hasError = row.signs !== undefined && row.paragraphs.length > 1;
  const { widthPx } = wrapRow(row, fonts, font, Math.max(gapCount, hasError ? NOTE_GAPS : 0) * lengthPx);
  // One more pixel covers the rounding of the lanes.
  return { from, to, px: widthPx + leftPx + padPx + rightPx + 1 };
}

/** Returns the width left of each lane, and right of the last one. A short span goes first, because it helps longer ones. */
function gapsFor(needs: readonly Need[], laneCount: number): number[] {
  const gaps = Array.from({ length: laneCount + 1 }, () => 0);
  for (const { from, to, px } of needs.toSorted((a, b) => a.to - a.from - (b.to - b.from))) {
    const spanned: { readonly gap: number; readonly share: number }[] = [];
    for (let gap = Math.floor(from) + 1; gap <= Math.ceil(to); gap++)
      spanned.push({ gap, share: Math.min(to, gap) - Math.max(from, gap - 1) });
    const missingPx = px - sum(spanned.map(({ gap, share }) => share * gaps[gap]!));
    if (missingPx <= 0) continue;
    const weight = sum(spanned.map(({ gap, share }) => share * weightOf(gap, gaps)));
    for (const { gap } of spanned) gaps[gap]! += (missingPx * weightOf(gap, gaps)) / weight;
  }
  return gaps;
}

/** Widens the narrowest gaps. The margins get what exceeds the max gap. */
function evenedOut(gaps: readonly number[], viewPx: number, blocks: BlockWidths): number[] {
  const blocksPx = (gap: number): number => (isMargin(gap, gaps) ? 0 : (blocks[gap - 1] ?? 0) + (blocks[gap] ?? 0));
  const raisedTo = (px: number): number[] =>
    gaps.map((own, gap) => Math.max(own, px * weightOf(gap, gaps) + Math.min(px, blocksPx(gap))));
  const levelPx = firstWhere(1, MAX_GAP_PX + 1, (px) => sum(raisedTo(px)) > viewPx) - 1;
  const raised = raisedTo(levelPx);
  const marginPx = Math.max(0, viewPx - sum(raised)) / 2;
  return raised.map((px, gap) => (isMargin(gap, gaps) ? px + marginPx : px));
}

function isMargin(gap: number, gaps: readonly number[]): boolean {
  return gap === 0 || gap === gaps.length - 1;
}

function weightOf(gap: number, gaps: readonly number[]): number {
  return isMargin(gap, gaps) ? MARGIN_WEIGHT : 1;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
