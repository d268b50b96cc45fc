/** The geometry of the rows that are centred on their lifeline: edges of blocks, departures and linearization points. */
import type { NoteRow } from '../../content/sequence/rows';
import { NAME_PAD_PX, isMarkerRow } from './block-widths';
import { boxAt, centreY, labelAt, padded } from './metrics';
import type { Fonts } from './metrics';
import type { Shape } from './shape';
import type { Lanes } from './spread-lanes';

const MARKER_PX = { width: 16, height: 4 };
const NAME_MARGIN_PX = 2;
const POINT_PX = 16;
const POINT_CAPTION = 'takes effect';
const CAPTION_GAP_PX = 4;

/** Returns undefined for a row that has the shape of a note. */
export function signShapeOf(row: NoteRow, lanes: Lanes, fonts: Fonts): Shape | undefined {
  if (row.look === 'point') return pointShape(row, lanes, fonts);
  const blockPx = row.look === 'edge' ? 2 * (lanes.blocks[row.position] ?? 0) : 0;
  if (blockPx === 0 && !isMarkerRow(row)) return undefined;
  const x = lanes.xOf(row.position);
  const name = fonts.bold.wrap(row.paragraphs, blockPx - 2 * NAME_PAD_PX + 1);
  const box = isMarkerRow(row)
    ? boxAt(x, -MARKER_PX.height / 2, Math.max(blockPx, MARKER_PX.width), MARKER_PX.height)
    : boxAt(x, 0, blockPx, name.heightPx + 2 * NAME_MARGIN_PX);
  const isHeading = row.edge?.side === 'start' && !isMarkerRow(row) && !row.isRinged;
  // An arrow can touch the side of the block beside a heading.
  const parts = [isHeading ? padded(box, -NAME_PAD_PX, 0) : box];
  return {
    row,
    text: labelAt(name, x, NAME_MARGIN_PX),
    box,
    body: box,
    parts,
    isHeading,
    point: { x, y: centreY(box) },
  };
}

/** The first point has a caption, on the side that has space for it. */
function pointShape(row: NoteRow, lanes: Lanes, { bold, regular }: Fonts): Shape {
  const x = lanes.xOf(row.position);
  const number = bold.wrap(row.paragraphs, Infinity);
  const box = boxAt(x, 0, Math.max(POINT_PX, number.widthPx + CAPTION_GAP_PX), POINT_PX);
  const shape = { row, text: labelAt(number, x, 1), box, body: box, parts: [box], point: { x, y: centreY(box) } };
  if (row.paragraphs[0] !== '1') return shape;
  const caption = regular.wrap([POINT_CAPTION], Infinity);
  const reachPx = POINT_PX / 2 + CAPTION_GAP_PX + caption.widthPx;
  const side = x >= reachPx ? -1 : 1;
  const remark = labelAt(caption, x + side * (reachPx - caption.widthPx / 2), 1);
  return { ...shape, remark, parts: [box, remark] };
}
