/** The vertical layout of a timeline: the height of each lane and of its rows, fitted to the window if possible. */
import type { LaneOrder } from '../structure/lane-list';
import { firstWhere } from '../../base/structures/binary-search';
import { firstFindingSpan } from '../../trace/span-report/named-spans';
import { barOfSpan } from './bars';
import type { Timeline } from './timeline';

/** Height of the time axis above the lanes. */
export const AXIS_PX = 30;
/** Height of one bracket with its label. */
export const BRACKET_PX = 28;
/** Row heights, in order of preference. */
const ROW_PX = 28;
const COMPACT_ROW_PX = 21;
const MIN_ROW_PX = 3;
/** If the lanes do not fit, a lane with more rows than this gets thinner rows. Zooming in restores their height. */
const MAX_STORY_ROWS = 12;
const MAX_FULL_ROWS = 40;
/** Space above the first row and below the last, for labels. */
const ABOVE_PX = 6;
const BELOW_PX = 20;
const MAX_SPARE_PX = 88;
const MAX_BRACKET_LEVELS = 3;

export interface LaneBox {
  readonly node: number;
  readonly top: number;
  readonly bottom: number;
  /** Top of the first row, and bottom of the last. */
  readonly rowsTop: number;
  readonly rowsBottom: number;
  readonly rowPx: number;
  readonly barPx: number;
  /** Position of the lane's line, which is the middle of its first row. */
  readonly y: number;
}

export interface LaneLayout {
  /** The visible lanes from top to bottom. */
  readonly boxes: readonly LaneBox[];
  readonly heightPx: number;
  /** Number of lanes that the user has hidden. */
  readonly hidden: number;
  /** Returns undefined for a hidden lane. */
  boxOf(node: number): LaneBox | undefined;
}

/**
 * Spreads the lanes over a window of `windowPx`, by adding at most `maxSparePx` to each. A picture that is truncated
 * passes its `maxLanes`, so that the lane of the first finding is among them.
 */
export function layOutLanes(
  timeline: Timeline,
  order: LaneOrder | undefined,
  windowPx: number,
  zoom = 1,
  maxSparePx = MAX_SPARE_PX,
  maxLanes = Infinity,
): LaneLayout {
  const { firstRow } = timeline.rows;
  const visible = Array.from({ length: order?.count ?? firstRow.length - 1 }, (_, k) => order?.nodesAt(k)[0] ?? k);
  const { duplicateLanes } = timeline.explanation;
  const shown = visible.filter((node) => timeline.focusLanes?.has(node) ?? !duplicateLanes.includes(node));
  const nodes = withFirstFindingWithin(timeline, shown, maxLanes);
  const levels = bracketLevels(timeline);
  const rowCount = (node: number): number => Math.max(1, firstRow[node + 1]! - firstRow[node]!);
  const belowPx = (node: number): number => Math.max(BELOW_PX, (levels.get(node) ?? 0) * BRACKET_PX + 2);
  const heightWith = (rowPxOf: (node: number) => number): number =>
    nodes.reduce((px, node) => px + ABOVE_PX + rowCount(node) * rowPxOf(node) + belowPx(node), AXIS_PX);
  const maxRows = timeline.everything ? MAX_FULL_ROWS : MAX_STORY_ROWS;
  const thinRowPx = (node: number): number =>
    Math.min(COMPACT_ROW_PX, Math.max(MIN_ROW_PX, (maxRows * COMPACT_ROW_PX) / rowCount(node)) * zoom);
  const rowPxOf = [() => ROW_PX, () => COMPACT_ROW_PX].find((each) => heightWith(each) <= windowPx) ?? thinRowPx;
  const sparePx = Math.floor(Math.min(maxSparePx, Math.max(0, windowPx - heightWith(rowPxOf)) / nodes.length));

  let top = AXIS_PX;
  const boxes = nodes.map((node): LaneBox => {
    const rowPx = rowPxOf(node);
    const barPx = rowPx - Math.min(4, Math.max(1, Math.round(rowPx / 7)));
    const rowsTop = top + ABOVE_PX + Math.floor(sparePx * 0.45);
    const rowsBottom = rowsTop + rowCount(node) * rowPx;
    const bottom = top + ABOVE_PX + Math.ceil(rowCount(node) * rowPx) + belowPx(node) + sparePx;
    const box = { node, top, bottom, rowsTop, rowsBottom, rowPx, barPx, y: rowsTop + barPx / 2 };
    top = bottom;
    return box;
  });
  const byNode = new Map(boxes.map((box) => [box.node, box]));
  const { focusLanes } = timeline;
  const laneCount = focusLanes === undefined ? firstRow.length - 1 - duplicateLanes.length : focusLanes.size;
  return { boxes, heightPx: top, hidden: laneCount - nodes.length, boxOf: (node) => byNode.get(node) };
}

function withFirstFindingWithin({ explanation, bars }: Timeline, nodes: number[], maxLanes: number): number[] {
  const span = firstFindingSpan(explanation);
  if (span === undefined) return nodes;
  const lane = bars.lane[barOfSpan(bars, span)] ?? explanation.spans.lane[span]!;
  const index = nodes.indexOf(lane);
  return index < maxLanes ? nodes : nodes.toSpliced(index, 1).toSpliced(maxLanes - 1, 0, lane);
}

/** Returns the lanes that intersect a vertical range. */
export function boxesBetween({ boxes }: LaneLayout, top: number, bottom: number): readonly LaneBox[] {
  const from = firstWhere(0, boxes.length, (k) => boxes[k]!.bottom > top);
  return boxes.slice(
    from,
    firstWhere(from, boxes.length, (k) => boxes[k]!.top >= bottom),
  );
}

/** Returns the number of brackets that each lane stacks. Their labels may collide even if their ranges do not. */
function bracketLevels({ annotations }: Timeline): ReadonlyMap<number, number> {
  const levels = new Map<number, number>();
  for (const { lane } of annotations.brackets)
    levels.set(lane, Math.min(MAX_BRACKET_LEVELS, (levels.get(lane) ?? 0) + 1));
  return levels;
}
