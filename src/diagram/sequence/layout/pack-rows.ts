/**
 * Stacks the rows from the top. The body of each row lies below that of the previous one, so the order stays visible.
 * Only the notes of one instant can be level. A label can extend into the free space beside earlier rows.
 */
import { addTo } from '../../../base/structures/collections';
import { isMarkerRow } from './block-widths';
import { Skyline } from './skyline';
import { frameParts } from './frames';
import { LINE_PX, RING_PAD_PX, centreY, padded, unionOf } from './metrics';
import type { Box, Fonts } from './metrics';
import type { Shape } from './shape';

/** The distance between the lines of a broadcast. */
const BUNDLE_PX = 9;
/** The max gap between a block and the next one that starts at the same instant. */
const BLOCK_GAP_PX = 3;
/** A flatter slope would look like a drawing error. */
const MIN_DROP_PX = 24;
/** Rows that do not touch each other are this much closer. */
const STAGGER_PX = 2;
/** Half the height of an arrowhead, with a margin. */
const ARROW_CLEARANCE_PX = 5;
/** The max gap above the label of a result, and between a clock reading and its note. */
const ATTACHED_GAP_PX = 5;
/** With a smaller gap, a note can stand beside the label of the next arrow. */
const WIDE_GAP_PX = 8;
/** A note that is closer to a label would read as a part of it. */
const LABEL_CLEARANCE_PX = 36;
/** Only this many previous rows can be level with a label. */
const NEARBY_ROWS = 6;

export interface Packing {
  readonly top: number;
  readonly widthPx: number;
  readonly gapPx: number;
  readonly fonts: Fonts;
  /** The y that each row has in the whole story. */
  readonly fixedYs?: readonly (number | undefined)[];
}

export interface PackedRows {
  readonly ys: readonly number[];
  readonly bottom: number;
}

export function packRows(shapes: readonly Shape[], { fixedYs, fonts, gapPx, top, widthPx }: Packing): PackedRows {
  const skyline = new Skyline(widthPx, top);
  const ring = ringOf(shapes);
  const edges = edgesByArrow(shapes);
  const ys: number[] = [];
  let [orderY, bottom] = [top, top];
  /** The top of the first note of the current instant, if further notes can be level with it. */
  let levelY: number | undefined;
  for (const [k, shape] of shapes.entries()) {
    const { body, isBeside = false, row } = shape;
    if (row.is === 'arrow' || row.isSimultaneous !== true || !canBeLevel(shape)) levelY = undefined;
    const attachedY = attachedYOf(shapes, ys);
    if (attachedY !== undefined) {
      ys.push(attachedY);
      continue;
    }
    const parts = [
      ...shape.parts,
      ...(edges.get(k) ?? []),
      ...ringParts(shape, ring),
      ...frameParts(shapes, k, widthPx, fonts),
    ];
    const fixedY = fixedYs?.[k];
    // A fixed row gives up its gap to a provisional row above it, instead of moving.
    const ownGapPx = fixedY === undefined ? gapAbove(shape, shapes[k - 1], gapPx) : 0;
    const staggerPx = startsLevel(shapes, k) ? 0 : STAGGER_PX;
    let y = isBeside ? ys[k - 1]! - centreY(body) : (levelY ?? orderY + ownGapPx - staggerPx) - body.top;
    y = Math.max(y, skyline.freeY(parts) + ownGapPx, minArrowY(shape, ys));
    if (fixedY === undefined) y = Math.max(y, clearOfLabel(shapes, ys, gapPx));
    y = Math.max(Math.ceil(y), fixedY ?? y);
    skyline.occupy(parts, y);
    for (const part of parts) bottom = Math.max(bottom, y + part.bottom);
    orderY = Math.max(orderY, y + orderBottomOf(shape));
    if (canBeLevel(shape)) levelY ??= y + body.top;
    ys.push(y);
  }
  return { ys, bottom };
}

/** Returns the edges of blocks that are level with each arrow. The content of such a block must end above its edge. */
function edgesByArrow(shapes: readonly Shape[]): Map<number, Box[]> {
  const edges = new Map<number, Box[]>();
  for (const { box, row } of shapes)
    if (row.is === 'note' && row.arrival !== undefined) addTo(edges, row.arrival, { ...box, top: 0, bottom: 0 });
  return edges;
}

/** Returns the y below which the next row must lie. */
function orderBottomOf({ body, isBeside, isHeading }: Shape): number {
  if (isBeside === true) return centreY(body) + ARROW_CLEARANCE_PX;
  return isHeading === true ? body.top + LINE_PX / 2 : body.bottom;
}

function startsLevel(shapes: readonly Shape[], k: number): boolean {
  const [{ row }, next] = [shapes[k]!, shapes[k + 1]?.row];
  return row.is === 'note' && next?.is === 'note' && next.isSimultaneous === true && next.position !== row.position;
}

/** A row of ticks extends over other lanes, and a ring must enclose only its own rows. */
function canBeLevel({ isBeside, row }: Shape): boolean {
  return row.is === 'note' && row.votes === undefined && !row.isRinged && isBeside !== true;
}

/** Returns the y of the next row if it needs no space: an edge at an arrowhead, or a further slope from one point. */
function attachedYOf(shapes: readonly Shape[], ys: readonly number[]): number | undefined {
  const [{ row }, above] = [shapes[ys.length]!, shapes[ys.length - 1]?.row];
  if (row.is === 'arrow' || !isMarkerRow(row)) return undefined;
  if (row.arrival !== undefined) return ys[row.arrival];
  const repeatsMarker =
    above?.is === 'note' && isMarkerRow(above) && above.look === row.look && above.position === row.position;
  return repeatsMarker && row.isSimultaneous === true ? ys.at(-1) : undefined;
}

function minArrowY({ row }: Shape, ys: readonly number[]): number {
  if (row.is === 'note') return -Infinity;
  if (row.departure !== undefined) return ys[row.departure]! + MIN_DROP_PX;
  return row.sharesLabel === true ? ys.at(-1)! + BUNDLE_PX : -Infinity;
}

function gapAbove({ row }: Shape, previous: Shape | undefined, gapPx: number): number {
  if (row.is === 'arrow') return row.sharesLabel === true ? 0 : gapPx;
  const above = previous?.row;
  const hasClock = above?.is === 'note' && above.position === row.position && [above.look, row.look].includes('clock');
  if (row.look === 'edge' && row.arrival !== undefined) return 1;
  if (row.look === 'edge' && row.isSimultaneous === true) return Math.min(gapPx, BLOCK_GAP_PX);
  const isAttached = hasClock || ['result', 'departure', 'point'].includes(row.look);
  return isAttached ? Math.min(gapPx, ATTACHED_GAP_PX) : gapPx;
}

/** Returns the min y of the next arrow at which its label has no earlier arrow beside it, and no note near it. */
function clearOfLabel(shapes: readonly Shape[], ys: readonly number[], gapPx: number): number {
  const { body, row, text } = shapes[ys.length]!;
  let y = -Infinity;
  if (row.is === 'note' || row.sharesLabel === true) return y;
  for (let k = Math.max(0, ys.length - NEARBY_ROWS); k < ys.length; k++) {
    const other = shapes[k]!;
    if (isMarkerRow(other.row) || other.isHeading === true) continue;
    const isAbove = other.body.left < body.right && body.left < other.body.right;
    const distancePx = Math.max(other.box.left - text.right, text.left - other.box.right);
    const isNearNote = other.row.is === 'note' && distancePx < LABEL_CLEARANCE_PX;
    if (isNearNote || (isAbove && (other.row.is === 'arrow' || gapPx >= WIDE_GAP_PX)))
      y = Math.max(y, ys[k]! + other.body.bottom + text.lines.length * LINE_PX + gapPx / 2);
  }
  return y;
}

/** The ring of a single note lies on its border, and needs no space. */
function ringOf(shapes: readonly Shape[]): Box | undefined {
  const ringed = shapes.filter(({ row }) => row.isRinged);
  if (ringed.length === 0 || (ringed.length === 1 && ringed[0]!.row.is === 'note')) return undefined;
  return unionOf(ringed.map(({ box }) => box));
}

function ringParts({ box, row }: Shape, ring: Box | undefined): Box[] {
  if (!row.isRinged) return row.hasFailed ? [padded(box, 1)] : [];
  if (ring === undefined) return [padded(box, 1)];
  return [padded({ ...box, left: ring.left, right: ring.right }, RING_PAD_PX.x, RING_PAD_PX.y)];
}
