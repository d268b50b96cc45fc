/** The blocks of a lane are as wide as its longest name. Between narrow lanes, a block is a bar below its name. */
import type { Row } from '../../content/sequence/rows';
import type { Fonts } from './metrics';

/** Half the width of each lane's blocks. It is 0 or missing if they are bars. */
export type BlockWidths = readonly number[];

export const NAME_PAD_PX = 7;
/** A name that needs more than two lines wraps at up to this multiple of the line length. */
const MAX_STRETCH = 1.3;

export function blockWidthsOf(rows: readonly Row[], laneCount: number, lengthPx: number, { bold }: Fonts): BlockWidths {
  const halves = Array.from({ length: laneCount }, () => 0);
  for (const row of rows) {
    if (row.is !== 'note' || row.edge === undefined) continue;
    const name = bold.wrap(row.paragraphs, lengthPx);
    const { widthPx } = name.lines.length > 2 ? bold.wrap(row.paragraphs, MAX_STRETCH * lengthPx) : name;
    halves[row.position] = Math.max(halves[row.position]!, Math.ceil(widthPx / 2) + NAME_PAD_PX);
  }
  return halves;
}

/** Returns the distance from a lifeline to the side of the block that it has at a row, or 0. */
export function insetOf({ blockLanes, reservedLanes }: Row, position: number, widths: BlockWidths): number {
  return blockLanes.includes(position) || reservedLanes?.includes(position) === true ? (widths[position] ?? 0) : 0;
}

/** Whether a row only marks a position: the start of a slope, or the edge of a block without its name. */
export function isMarkerRow(row: Row): boolean {
  return row.is === 'note' && (row.look === 'edge' || row.look === 'departure') && row.paragraphs.length === 0;
}
