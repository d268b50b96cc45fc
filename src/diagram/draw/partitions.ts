/**
 * Network partitions. If the lanes of each side are adjacent, the partition is one wall between them for its duration.
 * Otherwise a wall would be crossed by delivered messages, so a bracket in the partition's row joins the affected
 * lanes, and shading across them shows the duration.
 */
import { KIND } from '../../trace/trace';
import { detailIn, keyOf } from '../frame';
import type { Frame } from '../frame';
import { durationText } from '../duration';
import { hasTime, isTimed } from '../scene';
import { markText } from '../labels/mark-text';
import { yOf } from '../layout/axis';
import { IMPORTANCE } from '../layout/importance';
import { laneX } from '../layout/lanes';
import { isHidden } from '../layout/rows';
import { BRACKET_BREAK, oneWayGlyph, partitionGaps, partitionSides } from '../layout/partitions';
import type { PartitionGap, PartitionSide } from '../layout/partitions';
import { markX } from '../mark-positions';
import { pathAt } from '../relative-path';
import { round } from '../round';
import { hatching } from '../glyphs';

/** Margin between the shading and the adjacent lanes, for their marks and labels. */
const CLEAR_PX = 16;
/** Half the width of the shading in a story, where labels need the rest of the gap. */
const STORY_HALF_PX = 7;
/** Maximum width of the groups label in the rightward layout. */
const MAX_RIGHTWARD_PX = 300;
const HATCH_PX = 13;
/** Barred arrows repeat at this interval, so that one is always visible. */
const REPEAT_PX = 168;
/** Half the width of the break in a bracket, and the length of the ticks on its lanes. */
const BREAK_PX = 11;
const TICK_PX = 5;
const LABEL_PART = 12;

/** The visible extent of a partition. */
export interface PartitionExtent {
  readonly y1: number;
  readonly y2: number;
  readonly begins: boolean;
  readonly ends: boolean;
}

export function drawPartition(frame: Frame, start: number, extent: PartitionExtent): void {
  const { base, lanes, layers, left, right, scene } = frame;
  const { y1, y2, begins, ends } = extent;
  const detail = detailIn(frame, start);
  const sides = partitionSides(lanes, detail, scene.columns.nodeIndex);
  const gaps = partitionGaps(lanes, detail, scene.columns.nodeIndex);
  const wallX = gaps.length === 1 ? wallIn(frame, start, gaps[0]!) : undefined;
  const [height, width] = [round(y2 - y1), round(right - left)];
  const heal = scene.columns.partner[start]!;

  if (wallX !== undefined) drawWall(frame, start, extent, gaps[0]!, wallX);
  else if (frame.whole && sides.length > 1) {
    const [from, to] = [sides[0]!.x, sides.at(-1)!.x];
    layers.lines.path(keyOf(start, 0), 'cut-band', `M${from} 0H${to}V${height}H${from}z`, 0, y1 - base);
  } else layers.bands.path(keyOf(start, 5), 'cut-edge lasting', `M0 0V${height}`, markX(frame, start), y1 - base);
  if (!frame.whole) {
    const edges = `${begins ? `M0 0H${width}` : ''}${ends ? `M0 ${height}H${width}` : ''}`;
    if (edges !== '') layers.bands.path(keyOf(start, 2), 'cut-edge', edges, left, y1 - base);
  } else if (wallX === undefined && gaps.length > 0) {
    drawBracket(frame, start, sides, gaps);
    if (ends && !isHidden(frame.axis.rows, heal)) drawBracket(frame, heal, sides, []);
  }
  // A wall shows the sides by itself, unless some lanes are on neither.
  const groups = frame.whole && wallX !== undefined && sides.length === lanes.count ? undefined : detail;
  const x = wallX ?? (gaps.length > 0 ? gaps[0]!.x1 + lanes.lanePx / 2 : markX(frame, start));
  if (begins)
    requestLabel(frame, start, markText('partition', '', groups).replace(/^[^:]*/, `$&${durationOf(frame, start)}`), x);
  if (frame.whole && ends && !isHidden(frame.axis.rows, heal))
    requestLabel(frame, heal, markText('heal', '', undefined), x);
}

/** Returns ` for 2 s`, or '' if the partition never heals or the viewer cannot know when. */
function durationOf({ scene, knowledge }: Frame, start: number): string {
  const { partner, t } = scene.columns;
  const heal = partner[start]!;
  return heal > start && isTimed(scene) && hasTime(scene, start) && hasTime(scene, heal) && knowledge === undefined
    ? ` for ${durationText(t[heal]! - t[start]!)}`
    : '';
}

/** Returns the x of the wall in a gap. In a story, returns undefined if a delivered message would cross it anywhere. */
function wallIn(frame: Frame, start: number, { x1, x2, direction }: PartitionGap): number | undefined {
  const { lanes } = frame;
  if (!frame.whole) return round(x1 + lanes.lanePx / 2);
  if (direction !== 0) return undefined;
  const { kind, node, partner } = frame.scene.columns;
  const heal = partner[start]! > start ? partner[start]! : Infinity;
  const delivered = frame.events.filter(
    (i) => kind[i] === KIND.deliver && i > start && partner[i]! >= 0 && partner[i]! < heal,
  );
  for (let x = x1 + lanes.lanePx / 2; x < x2; x += lanes.lanePx)
    if (!delivered.some((i) => laneX(lanes, node[i]!) < x !== laneX(lanes, node[partner[i]!]!) < x)) return round(x);
  return undefined;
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
  const from = round(Math.max(frame.whole ? x - STORY_HALF_PX : gap.x1 + CLEAR_PX, frame.left));
  const to = round(Math.min(frame.whole ? x + STORY_HALF_PX : gap.x2 - CLEAR_PX, frame.right));
  if (to <= from) return;
  layers.bands.path(keyOf(start, 0), 'cut-band', `M${from} 0H${to}V${height}H${from}z`, 0, y1 - base);
  layers.bands.path(keyOf(start, 1), 'hatch cut-band', hatching(to - from, height, HATCH_PX), from, y1 - base);
  frame.obstacles.push({ left: x - 3, right: x + 3, top: y1 - base, bottom: y2 - base, coverable: true });
  if (gap.direction === 0) return layers.bands.path(keyOf(start, 3), 'wall', `M${x} 0V${height}`, 0, y1 - base);
  let arrows = begins && height > 34 ? pathAt(oneWayGlyph(gap.direction), x, 22) : '';
  // Align to diagram coordinates, so that the arrows stay fixed on scrolling.
  for (let y = Math.ceil((y1 + 14 - axis.marginPx) / REPEAT_PX) * REPEAT_PX + axis.marginPx; y < y2 - 8; y += REPEAT_PX)
    arrows += pathAt(oneWayGlyph(gap.direction), x, round(y - y1));
  if (arrows !== '') layers.bands.path(keyOf(start, 4), 'one-way', arrows, 0, y1 - base);
}

/**
 * Draws a line across the affected lanes, with a break in each of `gaps`; without gaps, the partition has healed. The
 * ticks of one side point up, and those of the next side point down.
 */
function drawBracket(
  frame: Frame,
  event: number,
  sides: readonly PartitionSide[],
  gaps: readonly PartitionGap[],
): void {
  const y = yOf(frame.axis, event) - frame.base;
  const [left, right] = [sides[0]!.x, sides.at(-1)!.x];
  const groups = [...new Set(sides.map(({ group }) => group))];
  const tipOf = (group: number): number => (groups.indexOf(group) % 2 === 0 ? -1.4 : 1.4) * TICK_PX;
  const ticks = sides.map(({ x, group }) => `M${x - TICK_PX} 0l${TICK_PX} ${tipOf(group)}L${x + TICK_PX} 0z`).join('');
  const breaks = gaps.map(({ x1, direction }) => ({ x: round(x1 + frame.lanes.lanePx / 2), direction }));
  const line = `M${left} 0${breaks.map(({ x }) => `H${x - BREAK_PX}M${x + BREAK_PX} 0`).join('')}H${right}`;
  const { bars } = frame.layers;
  frame.obstacles.push({ left, right, top: y - 1.5, bottom: y + 1.5 });
  bars.path(keyOf(event, 2), gaps.length === 0 ? 'bracket healed' : 'bracket', line + ticks, 0, y);
  if (gaps.length === 0) return;
  const signs = breaks.map(({ x, direction }) =>
    pathAt(direction === 0 ? BRACKET_BREAK : oneWayGlyph(direction), x, 0),
  );
  bars.path(keyOf(event, 3), 'one-way', signs.join(''), 0, y);
  for (const { x } of breaks)
    frame.obstacles.push({ left: x - BREAK_PX, right: x + BREAK_PX, top: y - 6, bottom: y + 6 });
}

function requestLabel(frame: Frame, event: number, label: string, x: number): void {
  const { left, right, ruler, rightward, labelRequests } = frame;
  const y = yOf(frame.axis, event) - frame.base;
  const text = ruler.fit(label, rightward ? MAX_RIGHTWARD_PX : Math.max(80, right - left - 40));
  const widthPx = ruler.widthPx(text);
  const className = frame.scene.columns.kind[event] === KIND.heal ? 'label heal' : 'label cut';
  labelRequests.push({
    label: { key: keyOf(event, LABEL_PART), className, text, event },
    priority: IMPORTANCE.partition,
    candidates: [4, 16].map((down) => ({ x: left + 22, y: y + down, anchor: 'start', widthPx })),
    rightward: [16, 29].map((down) => ({ x: y + 11, y: left + down, anchor: 'start', widthPx })),
    subject: { text: label, x, y },
  });
}
