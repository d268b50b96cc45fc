/**
 * Client operations as bars on their lanes, from invocation to return. If a linearization exists, a numbered badge on
 * each bar shows the operation's rank and linearization point, and a line joins the points. Otherwise the operation
 * that cannot be linearized is marked.
 */
import { FRACTION, PART, keyOf } from '../frame/keys';
import { isNodeView } from '../scene/viewpoint';
import { momentsOf } from '../structure/row-axis';
import { yOf, yOfRow } from '../layout/axis';
import { rowAbove } from '../placement/clear-marks';
import type { Axis } from '../layout/axis';
import { IMPORTANCE_OF } from '../structure/importance';
import { laneX } from '../layout/lanes';
import type { CycleEdge, Placing } from '../scene/scene';
import { isLaneIn, requestFixedLabel } from '../frame/frame';
import type { Frame } from '../frame/frame';
import { clientClass } from '../content/colours/colours';
import { lookOfSentence, shownSentence } from '../content/result/sentence';
import { roundedRect } from '../figures/pen';
import { round } from '../layout/round';
import { followsModel } from '../../trace/origin';

/** Top and bottom of a bar, and whether its start and its end are drawn. */
export interface Extent {
  readonly y1: number;
  readonly y2: number;
  readonly begins: boolean;
  readonly ends: boolean;
}

const OPERATION_PX = 8;
const HALF = OPERATION_PX / 2;
const BADGE_PX = 7;
/** Radius of the cross glyph including its margin, and the bend of an arrow between two crosses. */
const CROSS_PX = 12;
const BEND_PX = 24;
const DIGIT_PX = 6;
const POINT_CAPTION = 'takes effect';

export function drawOperation(frame: Frame, start: number, lane: number, { y1, y2 }: Extent): void {
  const { columns, info, placings } = frame.scene;
  // In a simulated story, the request and the response show the extent of an operation.
  if (frame.whole && followsModel(info.header) && placings === undefined) return;
  const x = barX(frame, start);
  const bar = roundedRect(OPERATION_PX, y2 - y1, HALF);
  const owner = clientClass(frame.scene, lane);
  const inCycle = placings?.cycle?.get(start);
  const unplaced = placings?.unplaced === start || placings?.missed === start || inCycle !== undefined;
  const [key, left, top] = [keyOf(start, PART.operation), x - HALF, y1 - frame.base];
  // Strips and blocks cover the bar.
  frame.layers.bands.path(key, `operation ${owner}`.trim(), bar, left, top);
  if (unplaced)
    frame.layers.bands.path(key + FRACTION.outline, `operation unplaced ${owner}`.trim(), bar, left, top, 'outcome');
  if (frame.whole && columns.slotOf(start) > 0)
    frame.obstacles.push({
      left: x - HALF,
      right: x + HALF,
      top: y1 - frame.base,
      bottom: y2 - frame.base,
      coverable: true,
    });
  if (inCycle !== undefined) drawInCycle(frame, start, x, y1, y2, inCycle);
  else if (unplaced && !isRinged(frame, start))
    drawUnplaced(
      frame,
      start,
      x,
      y1,
      y2,
      placings!.missed === undefined ? 'fits no order' : missedLabel(placings!.missed === start),
    );
  const placing = placings?.placeOf(start);
  if (placing !== undefined) drawLinearizationPoint(frame, start, x, placing);
}

/** Whether the response of an operation has the ring of a story's failure. A cross would state that result twice. */
function isRinged(frame: Frame, invoke: number): boolean {
  const sentence = shownSentence(frame.scene);
  if (!frame.whole || sentence === undefined || lookOfSentence(sentence) !== 'failure') return false;
  return sentence.event === frame.scene.columns.partner[invoke];
}

function barX({ lanes, scene: { columns } }: Frame, invoke: number): number {
  return laneX(lanes, columns.node[invoke]!) + columns.slotOf(invoke) * (OPERATION_PX + 3);
}

/** Joins the linearization points of a short story in their order, and labels the first point that has space. */
export function drawEffectOrder(frame: Frame): void {
  const { columns, placings, seenBy } = frame.scene;
  if (!frame.whole || placings === undefined || isNodeView(seenBy)) return;
  const points = [...placings.all]
    .filter(([event]) => event >= frame.from && event < frame.to && isLaneIn(frame, columns.node[event]!))
    .map(([event, placing]) => ({
      event,
      x: barX(frame, event),
      y: linearizationY(frame.axis, columns.length, placing) - frame.base,
    }));
  for (const [k, { event, x, y }] of points.slice(1).entries()) {
    const previous = points[k]!;
    const d = `M0 0L${round(previous.x - x)} ${round(previous.y - y)}`;
    frame.layers.bars.path(keyOf(event, PART.effect), 'operation-order', d, x, y, 'outcome');
    frame.orderLines.push({ x1: previous.x, y1: previous.y + frame.base, x2: x, y2: y + frame.base });
  }
  const [first] = points;
  if (first === undefined) return;
  const widthPx = frame.ruler.widthPx(POINT_CAPTION);
  const key = keyOf(first.event, PART.effectVerdict);
  frame.labelRequests.push({
    label: { key, className: 'label order', text: POINT_CAPTION, event: first.event },
    priority: IMPORTANCE_OF.order,
    candidates: points.flatMap(({ x, y }) => {
      const right = { x: x + BADGE_PX + 4, y: y + 4, anchor: 'start', widthPx } as const;
      const left = { x: x - BADGE_PX - 4, y: y + 4, anchor: 'end', widthPx } as const;
      if (!frame.rightward && right.x + widthPx > frame.right) return [left];
      // The gutter covers a label that extends into it.
      return left.x - widthPx < frame.lanes.gutterPx ? [right] : [right, left];
    }),
  });
}

/**
 * Returns the label for either operation of a session-guarantee violation. The missed one is a write, or a read that
 * saw more.
 */
export function missedLabel(isMissed: boolean): string {
  return isMissed ? 'a later read misses this' : 'misses what came before';
}

/** Returns the y of a linearization point, interpolated between two events. */
function linearizationY(axis: Axis, length: number, { after, share }: Placing): number {
  const y = yOf(axis, after);
  const next = after + 1 < length ? yOf(axis, after + 1) : y + axis.rowPx;
  return y + (next - y) * share;
}

function drawLinearizationPoint(frame: Frame, start: number, x: number, placing: Placing): void {
  const y = linearizationY(frame.axis, frame.scene.columns.length, placing);
  if (y < frame.top - BADGE_PX || y > frame.bottom + BADGE_PX) return;
  const text = String(placing.number);
  const half = BADGE_PX + ((text.length - 1) * DIGIT_PX) / 2;
  const flat = half - BADGE_PX;
  const badge = `M${-flat} ${-BADGE_PX}H${flat}a${BADGE_PX} ${BADGE_PX} 0 0 1 0 ${2 * BADGE_PX}H${-flat}a${BADGE_PX} ${BADGE_PX} 0 0 1 0 ${-2 * BADGE_PX}z`;
  frame.layers.marks.glyph(keyOf(start, PART.effect), 'operation-place', badge, x, y - frame.base, 'outcome');
  requestFixedLabel(
    frame,
    { key: keyOf(start, PART.effect), className: 'operation-number', text, event: start },
    x,
    y - frame.base,
    2 * half,
  );
  frame.spots.push({ event: start, x, y });
}

/** Draws an operation's edge in a cycle. Edges are curved, so that the two edges of a 2-cycle do not overlap. */
function drawInCycle(
  frame: Frame,
  start: number,
  x: number,
  y1: number,
  y2: number,
  { number, next, why }: CycleEdge,
): void {
  const {
    axis,
    scene: { columns },
  } = frame;
  const y = markY(frame, y1, y2);
  drawUnplaced(frame, start, x, y1, y2, `${number}${why === '' ? '' : `: ${why}`}`);
  if (next === start || !isLaneIn(frame, columns.node[next]!)) return;
  const end = columns.partner[next]!;
  const nextX = barX(frame, next);
  const from = yOf(axis, next);
  const dx = nextX - x;
  const dy = markY(frame, from, end > next ? yOf(axis, end) : from) - y;
  const length = Math.hypot(dx, dy);
  if (length < 3 * CROSS_PX) return;
  const [right, down] = [dx / length, dy / length];
  // Bend to the left of the direction of travel, and keep both ends clear of the crosses.
  const [bendX, bendY] = [dx / 2 + down * BEND_PX, dy / 2 - right * BEND_PX];
  const [tipX, tipY] = [dx - right * CROSS_PX, dy - down * CROSS_PX];
  const head = `M${round(tipX - right * 8 - down * 4)} ${round(tipY - down * 8 + right * 4)}L${round(tipX)} ${round(tipY)}L${round(tipX - right * 8 + down * 4)} ${round(tipY - down * 8 - right * 4)}`;
  frame.layers.lines.path(
    keyOf(start, PART.cycle),
    'operation-cycle',
    `M${round(right * CROSS_PX)} ${round(down * CROSS_PX)}Q${round(bendX)} ${round(bendY)} ${round(tipX)} ${round(tipY)}${head}`,
    x,
    y,
    'outcome',
  );
}

/** Returns the y of the cross on a non-linearizable operation: between two rows, where it hides no event. */
function markY({ axis, top, bottom, base }: Frame, y1: number, y2: number): number {
  const middle = Math.min(Math.max((y1 + y2) / 2, top + 24), bottom - 24);
  const rows = momentsOf(axis)?.all.length ?? 0;
  if (rows > 0) {
    const row = rowAbove(axis, middle - 1);
    return (yOfRow(axis, row) + (row + 1 < rows ? yOfRow(axis, row + 1) : yOfRow(axis, row) + axis.rowPx)) / 2 - base;
  }
  return (
    (axis.spacing === 'even'
      ? axis.marginPx + Math.round((middle - axis.marginPx) / axis.rowPx) * axis.rowPx
      : middle) - base
  );
}

function drawUnplaced(frame: Frame, start: number, x: number, y1: number, y2: number, text: string): void {
  const y = markY(frame, y1, y2);
  frame.layers.marks.glyph(
    keyOf(start, PART.effectVerdict),
    'operation-cross',
    'M-8 0A8 8 0 0 1 8 0A8 8 0 0 1 -8 0zM-3.5 -3.5l7 7M3.5 -3.5l-7 7',
    x,
    y,
    'outcome',
  );
  frame.spots.push({ event: start, x, y: y + frame.base });
  const widthPx = frame.ruler.widthPx(text);
  const right = { x: x + 14, anchor: 'start', widthPx } as const;
  const left = { x: x - 14, anchor: 'end', widthPx } as const;
  const candidates = [4, 18, -10, 32, -24].flatMap((down) => [right, left].map((box) => ({ ...box, y: y + down })));
  frame.labelRequests.push({
    label: { key: keyOf(start, PART.effectVerdict), className: 'label violation', text, event: start },
    priority: IMPORTANCE_OF.unplaced,
    candidates,
    subject: { text, x, y },
  });
}
