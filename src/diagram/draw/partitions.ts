/**
 * Network partitions. If the lanes of each side are adjacent, the partition is one wall between them for its duration.
 * Otherwise a wall would be crossed by delivered messages, so a bracket joins the affected lanes where it begins and
 * where it heals.
 */
import { KIND } from '../../trace/trace';
import { wallOf } from '../content/sequence/wall';
import { detailIn, nodesIn } from '../content/text-frame';
import type { Frame } from '../frame/frame';
import { markText } from '../../trace/labels/mark-text';
import { PART, keyOf } from '../frame/keys';
import { yOf } from '../layout/axis';
import { IMPORTANCE } from '../structure/importance';
import { laneX } from '../layout/lanes';
import { isHidden } from '../structure/rows';
import { oneWayGlyph, partitionGaps, partitionSides } from '../layout/partitions';
import type { PartitionGap, PartitionSide } from '../layout/partitions';
import { markX } from '../frame/mark-positions';
import { pathAt } from '../layout/relative-path';
import { round } from '../layout/round';
import { partitionDuration, partitionText } from '../content/labels/partition-text';

/** Maximum width of the groups label in the rightward layout. */
const MAX_RIGHTWARD_PX = 300;
/** Barred arrows repeat at this interval, so that one is always visible. */
const REPEAT_PX = 168;
/** Length of the ticks of a bracket. */
const TICK_PX = 9;

/** The visible extent of a partition. */
export interface PartitionExtent {
  readonly y1: number;
  readonly y2: number;
  readonly begins: boolean;
  readonly ends: boolean;
}

export function drawPartition(frame: Frame, start: number, extent: PartitionExtent): void {
  const { lanes, scene } = frame;
  const detail = detailIn(frame, start);
  const sides = partitionSides(lanes, detail, scene.columns.nodeIndex);
  const gaps = partitionGaps(lanes, detail, scene.columns.nodeIndex);
  const wallX = gaps.length === 1 ? wallIn(frame, start, gaps[0]!) : undefined;
  const heal = scene.columns.partner[start]!;
  const showsHeal = extent.ends && !isHidden(frame.axis.rows, heal);
  const x = wallX ?? markX(frame, start);

  if (wallX !== undefined) drawWall(frame, start, extent, gaps[0]!, wallX);
  else {
    if (gaps.length > 0 && extent.begins) drawBracket(frame, start, sides);
    if (gaps.length > 0 && showsHeal) drawBracket(frame, heal, sides);
    // Both brackets of a long trace may be outside the window, so a line in the margin joins them.
    const d = `M0 0V${round(extent.y2 - extent.y1)}`;
    const key = keyOf(start, PART.gutterBracket);
    if (!frame.whole) frame.layers.bands.path(key, 'bracket', d, lanes.gutterPx + 4, extent.y1 - frame.base);
  }
  // A wall shows the sides by itself, unless some lanes are on neither. So does a bracket that joins two lanes.
  const isEvident = wallX === undefined ? sides.length === 2 && gaps[0]?.direction === 0 : sides.length === lanes.count;
  const groups = frame.whole && isEvident ? undefined : detail;
  const otherXs = wallX === undefined && gaps.length > 0 ? gapsUnderBracket(frame, sides) : [];
  const text = scene.details.description(start) || partitionText(groups, durationOf(frame, start, wallX === undefined));
  if (extent.begins) requestLabel(frame, start, text, x, otherXs);
  if (showsHeal) requestLabel(frame, heal, markText('heal', '', undefined), x, otherXs);
}

/** Returns the middle of each gap between the lanes that a bracket spans. Strips may leave space in only one of them. */
function gapsUnderBracket(frame: Frame, sides: readonly PartitionSide[]): number[] {
  return nodesIn(frame)
    .map((node) => laneX(frame.lanes, node) + frame.lanes.lanePx / 2)
    .filter((x) => sides[0]!.x < x && x < sides.at(-1)!.x);
}

/** Returns '' if the viewer cannot know. A wall shows by itself that it lasts, but a bracket does not. */
function durationOf({ scene, knowledge, whole }: Frame, start: number, isBracket: boolean): string {
  if (knowledge !== undefined) return '';
  return scene.columns.partner[start]! < 0 && isBracket && whole ? ' until the end' : partitionDuration(scene, start);
}

/** Returns the x of the wall in a gap. In a story, returns undefined if the gap has a lane, or a delivered message crosses it. */
function wallIn(frame: Frame, start: number, gap: PartitionGap): number | undefined {
  const { lanes } = frame;
  const x = round(gap.x1 + lanes.lanePx / 2);
  return !frame.whole || wallOf(frame, start) !== undefined ? x : undefined;
}

function drawWall(
  frame: Frame,
  start: number,
  { y1, y2, begins }: PartitionExtent,
  gap: PartitionGap,
  x: number,
): void {
  const { axis, base, layers } = frame;
  const height = round(y2 - y1);
  frame.obstacles.push({
    left: x - 3,
    right: x + 3,
    top: y1 - base,
    bottom: y2 - base,
    coverable: true,
    isBarrier: true,
  });
  layers.bands.path(keyOf(start, PART.wall), 'wall', `M${x} 0V${height}`, 0, y1 - base);
  if (gap.direction === 0) return;
  let arrows = begins && height > 34 ? pathAt(oneWayGlyph(gap.direction), x, 22) : '';
  // Align to diagram coordinates, so that the arrows stay fixed on scrolling.
  for (let y = Math.ceil((y1 + 14 - axis.marginPx) / REPEAT_PX) * REPEAT_PX + axis.marginPx; y < y2 - 8; y += REPEAT_PX)
    arrows += pathAt(oneWayGlyph(gap.direction), x, round(y - y1));
  if (arrows !== '') layers.bands.path(keyOf(start, PART.oneWay), 'one-way', arrows, 0, y1 - base);
}

/** Draws a line across the affected lanes, with a tick on each. Its label names the sides. */
function drawBracket(frame: Frame, event: number, sides: readonly PartitionSide[]): void {
  const y = yOf(frame.axis, event) - frame.base;
  const [left, right] = [sides[0]!.x, sides.at(-1)!.x];
  const towards = frame.scene.columns.kind[event] === KIND.heal ? -TICK_PX : TICK_PX;
  const ticks = sides.map(({ x }) => `M${x} 0v${towards}`).join('');
  for (const node of nodesIn(frame)) {
    const x = laneX(frame.lanes, node);
    if (left <= x && x <= right) frame.signs.push({ event, x, y: y + frame.base });
  }
  frame.obstacles.push({ left, right, top: y - 1.5, bottom: y + 1.5 });
  frame.layers.lines.path(keyOf(event, PART.laneBracket), 'bracket', `M${left} 0H${right}${ticks}`, 0, y);
}

function requestLabel(frame: Frame, event: number, label: string, x: number, otherXs: readonly number[]): void {
  const { left, right, ruler, rightward, labelRequests } = frame;
  const y = yOf(frame.axis, event) - frame.base;
  const text = ruler.fit(label, rightward ? MAX_RIGHTWARD_PX : Math.max(80, right - left - 40));
  const widthPx = ruler.widthPx(text);
  labelRequests.push({
    label: { key: keyOf(event, PART.partitionLabel), className: 'label cut', text, event },
    priority: IMPORTANCE.partition,
    candidates: [4, 16].map((down) => ({ x: left + 22, y: y + down, anchor: 'start', widthPx })),
    rightward: [16, 29].map((down) => ({ x: y + 11, y: left + down, anchor: 'start', widthPx })),
    subject: { text: label, x, y, otherXs },
  });
}
