/** The geometry of each row between its lanes. y is 0 on the line of an arrow, and at the top of a note or its ticks. */
import type { ArrowRow, NoteRow, Row, Tick } from '../../content/sequence/rows';
import { TICK_PX } from '../../quorums/ticks';
import { ARC, LINE_PX, boxAt, centreX, centreY, labelAt, moved, padded, unionOf } from './metrics';
import type { Box, Fonts, Label, WrappedText } from './metrics';
import { insetOf } from './block-widths';
import { withSideSigns } from './call-signs';
import type { Shape } from './shape';
import { signShapeOf } from './sign-shapes';
import { wrapRow } from './row-text';
import type { RowText } from './row-text';
import type { Lanes } from './spread-lanes';
import { DIAL_PX, REMARK_GAP_PX, SHORTFALL_PX, isAcrossLanes, notePadOf, shortfallOf, textSpaceOf } from './text-space';

const OVERLAP_LABEL = 'in both quorums';
/** The distance from a lane to the bracket that joins two of its ticks. */
export const BRACKET_PX = 18;
const MAX_LINE_PX = { arrow: 480, note: 320, slope: 140 };
const NO_TEXT: WrappedText = { lines: [], widthPx: 0, heightPx: 0 };
const TICK_GAP_PX = 2;
/** The distance from a label to its line. */
const LABEL_LIFT_PX = 2;
/** Half the size of what an arrow ends in. */
const END_PX = { head: 4, cross: 6, envelope: 6 };
/** A lost message stops this share of the last gap before its receiver, if its label allows it. */
const LOSS_SHARE = 0.35;
/** The distance from a lane to a note beside it, and the min distance from that note to the next lane. */
const BESIDE_PX = { own: 8, next: 20 };
/** A note that is off centre still extends this far to both sides of its lane. */
const MIN_COVER_PX = 14;

export function shapeOf(row: Row, lanes: Lanes, fonts: Fonts): Shape {
  const shape = ownShapeOf(row, lanes, fonts);
  return row.signs === undefined ? shape : withSideSigns(shape, lanes.xOf(-1), lanes.widthPx, fonts);
}

function ownShapeOf(row: Row, lanes: Lanes, fonts: Fonts): Shape {
  const sign = row.is === 'note' ? signShapeOf(row, lanes, fonts) : undefined;
  if (sign !== undefined) return sign;
  const { font, from, leftPx, padPx, rightPx, to } = textSpaceOf(row, lanes.count, fonts, lanes.blocks);
  const [left, right] = [lanes.xOf(from) + leftPx, lanes.xOf(to) - rightPx];
  const isAcross = row.is === 'arrow' || isAcrossLanes(row.look) || row.lastLane !== undefined;
  const isSloped = row.is === 'arrow' && row.departure !== undefined;
  const isFooter = row.is === 'note' && row.look === 'wait' && row.signs !== undefined;
  const maxPx = isFooter ? Infinity : isSloped ? MAX_LINE_PX.slope : MAX_LINE_PX[isAcross ? 'arrow' : 'note'];
  const text = wrapRow(row, fonts, font, Math.min(right - left - padPx, maxPx));
  const label = { ...text, widthPx: text.widthPx + padPx };
  if (row.is === 'arrow' && row.from !== row.to) return arrowShape(row, label, lanes, fonts);
  const widthPx = Math.max(text.widthPx + padPx, 2 * MIN_COVER_PX);
  const x = clamp(lanes.xOf(row.is === 'arrow' ? row.from : row.position), left + widthPx / 2, right - widthPx / 2);
  if (row.is === 'arrow') return arcShape(row, labelAt(label, x, -END_PX.head - text.heightPx), lanes, fonts);
  if (!isAcross) return noteShape(row, text, x, widthPx, lanes, fonts);
  const [firstLane, lastLane] = row.lastLane === undefined ? [0, lanes.count - 1] : [row.position, row.lastLane];
  const [first, last] = [lanes.xOf(firstLane), lanes.xOf(lastLane)];
  const fullPx = Math.max(widthPx, last - first + 2 * MIN_COVER_PX);
  return noteShape(row, text, clamp((first + last) / 2, left + fullPx / 2, right - fullPx / 2), fullPx, lanes, fonts);
}

/** Returns the shape of a note beside the previous arrowhead, if it belongs there and fits there. */
export function besideShapeOf(shape: Shape, arrow: Row | undefined, lanes: Lanes): Shape | undefined {
  const { row, box, text } = shape;
  if (row.is !== 'note' || !row.isEffect || row.isRinged || arrow?.is !== 'arrow') return undefined;
  const isPlainArrival = arrow.from !== arrow.to && arrow.remark === undefined && !arrow.isRinged;
  if (!isPlainArrival || arrow.branches.at(-1)?.id !== row.branches.at(-1)?.id) return undefined;
  if (insetOf(arrow, row.position, lanes.blocks) > 0) return undefined;
  const direction = Math.sign(arrow.to - arrow.from);
  const bound = row.bounds[direction < 0 ? 0 : 1];
  const isEdge = bound < 0 || bound >= lanes.count;
  const [x, widthPx] = [lanes.xOf(row.position), box.right - box.left];
  if (
    BESIDE_PX.own + widthPx + (isEdge ? END_PX.head : BESIDE_PX.next) >
    Math.abs(sideOf(row, bound, -direction, lanes) - x)
  )
    return undefined;
  const shiftPx = x + direction * (BESIDE_PX.own + widthPx / 2) - centreX(box);
  const plate = moved(box, shiftPx, 0);
  return { ...shape, text: moved(text, shiftPx, 0), box: plate, body: plate, parts: [plate], isBeside: true };
}

/** Returns the x of one side of a lane's block at a row, or else that of the position itself. */
export function sideOf(row: Row, position: number, side: number, lanes: Lanes): number {
  return lanes.xOf(position) + side * insetOf(row, position, lanes.blocks);
}

/** A line passes through the space that is only reserved for a block. */
export function drawnSideOf(row: Row, position: number, side: number, lanes: Lanes): number {
  return row.blockLanes.includes(position) ? sideOf(row, position, side, lanes) : lanes.xOf(position);
}

function arrowShape(row: ArrowRow, wrapped: WrappedText, lanes: Lanes, fonts: Fonts): Shape {
  const direction = Math.sign(row.to - row.from);
  const [startX, targetX] = [
    drawnSideOf(row, row.from, direction, lanes),
    sideOf(row, row.wall ?? row.to, -direction, lanes),
  ];
  const reachesLane = row.end === 'head' && row.wall === undefined;
  const x = reachesLane
    ? drawnSideOf(row, row.to, -direction, lanes)
    : targetX - direction * endGapPx(row, wrapped, lanes, fonts);
  const labelX = labelCentre(row, wrapped.widthPx, row.end === 'cross' ? x : targetX, lanes);
  // On a short arrow, the envelope is below the label.
  const isAboveEnvelope = row.end === 'envelope' && Math.abs(x - labelX) < wrapped.widthPx / 2 + REMARK_GAP_PX - 1;
  const liftPx = isAboveEnvelope || row.signs?.isQueued === true ? 2 * LABEL_LIFT_PX : LABEL_LIFT_PX;
  const text =
    row.sharesLabel === true ? labelAt(NO_TEXT, labelX, 0) : labelAt(wrapped, labelX, -liftPx - wrapped.heightPx);
  const line = { left: Math.min(startX, x), right: Math.max(startX, x), top: -1, bottom: 1 };
  const halfPx = END_PX[row.end];
  const end = boxAt(row.end === 'head' ? x - direction * halfPx : x, -halfPx, 2 * halfPx, 2 * halfPx);
  const remark = remarkAt(row, row.wall === undefined ? x : targetX, 0, direction, fonts);
  const parts = remark === undefined ? [text, line, end] : [text, line, end, remark];
  return {
    row,
    text,
    remark,
    parts,
    box: unionOf(row.isRinged ? parts : [text, line, end]),
    body: padded(line, 0, END_PX.head - 1),
    point: { x, y: 0 },
  };
}

function endGapPx(row: ArrowRow, { widthPx }: WrappedText, lanes: Lanes, fonts: Fonts): number {
  const minPx = shortfallOf(row, fonts);
  if (row.wall !== undefined) return minPx;
  const direction = Math.sign(row.to - row.from);
  const targetX = sideOf(row, row.to, -direction, lanes);
  const distanceTo = (lane: number): number => Math.abs(targetX - sideOf(row, lane, direction, lanes));
  const sharePx = LOSS_SHARE * distanceTo(row.to - direction);
  if (row.end === 'cross')
    return Math.max(minPx, Math.min(sharePx, distanceTo(row.from) - widthPx - 2 * REMARK_GAP_PX));
  // An envelope waits where a cross would be, but beyond the label that a delivery has.
  const beyondLabelPx = Math.abs(targetX - labelCentre(row, widthPx, targetX, lanes)) - widthPx / 2 - REMARK_GAP_PX;
  return Math.max(SHORTFALL_PX, Math.min(sharePx, beyondLabelPx));
}

/** A label lies between two lifelines if it fits there, as close to its sender as possible. */
function labelCentre(row: ArrowRow, widthPx: number, endX: number, lanes: Lanes): number {
  const { from, to, wall = to } = row;
  const direction = Math.sign(to - from);
  for (let lane = from; (wall - lane) * direction > 0; lane += direction) {
    const [a, b] = [
      sideOf(row, lane, direction, lanes),
      Math.abs(wall - lane) <= 1 ? endX : sideOf(row, lane + direction, -direction, lanes),
    ];
    if (widthPx + 2 * REMARK_GAP_PX <= Math.abs(a - b)) return (a + b) / 2;
  }
  return (sideOf(row, from, direction, lanes) + endX) / 2;
}

function arcShape(row: ArrowRow, text: Label, lanes: Lanes, fonts: Fonts): Shape {
  const x = drawnSideOf(row, row.from, 1, lanes);
  const body = { left: x, right: x + ARC.widthPx, top: -END_PX.head, bottom: ARC.heightPx + END_PX.cross };
  const remark = remarkAt(row, x, ARC.heightPx, -1, fonts);
  const parts = remark === undefined ? [text, body] : [text, body, remark];
  return {
    row,
    text,
    remark,
    parts,
    body,
    box: unionOf([text, body]),
    point: { x: x + REMARK_GAP_PX, y: ARC.heightPx },
  };
}

function remarkAt({ remark }: ArrowRow, x: number, y: number, direction: number, fonts: Fonts): Label | undefined {
  if (remark === undefined) return undefined;
  const text = fonts.regular.wrap([remark], Infinity);
  return labelAt(text, x + direction * (REMARK_GAP_PX + text.widthPx / 2), y - LINE_PX / 2);
}

/** If the node that counts is a voter itself, its note hangs below its tick. */
function noteShape(row: NoteRow, wrapped: RowText, x: number, widthPx: number, lanes: Lanes, fonts: Fonts): Shape {
  const ticks = row.votes?.ticks ?? [];
  const { entries } = wrapped;
  const padPx = notePadOf(row).y;
  const hasOwnTick = ticks.some(({ lane }) => lane === row.position);
  const box = boxAt(x, hasOwnTick ? 2 * TICK_PX + TICK_GAP_PX : 0, widthPx, wrapped.heightPx + 2 * padPx);
  const text = labelAt(wrapped, row.look === 'clock' ? x + DIAL_PX / 2 : x, box.top + padPx);
  const point = { x: lanes.xOf(row.position), y: hasOwnTick ? TICK_PX : centreY(box) };
  if (ticks.length === 0) return { row, text, entries, box, body: box, parts: [box], point };
  const tickBoxes = ticks.map(({ lane, share }) => tickBox(lanes.xOf(lane), point.y, share, fonts));
  const band = unionOf([boxAt(point.x, point.y, 0, 0), ...tickBoxes]);
  const remark = overlapLabel(row, band.top, box, lanes, fonts);
  const parts = remark === undefined ? [box, band] : [box, band, remark];
  return { row, text, entries, box, body: unionOf([box, band]), parts, point, remark };
}

export function tickBox(x: number, y: number, share: Tick['share'], { regular }: Fonts): Box {
  return boxAt(
    x,
    y - TICK_PX,
    share === undefined ? 2 * TICK_PX : regular.widthPx(shareText(share)) + TICK_PX,
    2 * TICK_PX,
  );
}

export function shareText({ count, of }: NonNullable<Tick['share']>): string {
  return `${count} of ${of}`;
}

/** Returns the side of a lane that has the bracket of an overlap. The votes arrive on the other side. */
export function bracketSide({ position }: NoteRow, lane: number): number {
  return lane < position ? -1 : 1;
}

function overlapLabel(row: NoteRow, bandTop: number, note: Box, lanes: Lanes, fonts: Fonts): Label | undefined {
  const distanceOf = (lane: number): number => Math.abs(lane - row.position);
  const lane = row.votes?.overlap?.lanes.reduce((a, b) => (distanceOf(b) > distanceOf(a) ? b : a));
  if (lane === undefined) return undefined;
  const side = bracketSide(row, lane);
  const offsetPx = BRACKET_PX + END_PX.cross;
  const text = fonts.bold.wrap([OVERLAP_LABEL], Math.abs(lanes.xOf(lane + side) - lanes.xOf(lane)) - offsetPx);
  const halfPx = text.widthPx / 2;
  const x = clamp(lanes.xOf(lane) + side * (offsetPx + halfPx), halfPx, lanes.widthPx - halfPx);
  return labelAt(text, x, Math.min(bandTop - TICK_PX, note.top) - text.heightPx);
}

function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}
