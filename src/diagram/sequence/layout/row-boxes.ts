/** The extents of the messages and the notes, and the places of the signs around them. */
import type { SequenceResult } from '../../content/sequence/rows';
import { overlap } from '../../layout/occupied';
import { RING_PAD_PX, boxAt, centreY, padded, unionOf } from './metrics';
import type { Box } from './metrics';
import { distanceToSegment } from './segments';
import type { Segment } from './segments';

const HIGHLIGHT_PAD_PX = { x: 4, note: 3, arrow: 1 };
const BADGE_PX = 14;
/** Rows are read across the picture, so a horizontal distance counts less than a vertical one. */
const HORIZONTAL_WEIGHT = 0.1;
/** A click this far below the last line still selects it. */
const REACH_PX = 4;

/** The extent of a message with its label, or of a note, in the coordinates of the SVG. */
export interface RowBox extends Box {
  readonly isNote: boolean;
  /** All that the line draws. Unlike the extents, the parts of two lines never overlap. */
  readonly parts: readonly Box[];
  /** The line of a sloped message, which passes behind other rows. Its extent is only that of its arrival. */
  readonly slope?: Segment | undefined;
}

/** Returns the index of the line nearest to a point, or -1 below the last line. */
export function nearestLine(lines: readonly RowBox[], x: number, y: number): number {
  if (lines.every(({ bottom }) => y > bottom + REACH_PX)) return -1;
  const distanceTo = ({ left, right, top, bottom }: Box): number =>
    Math.max(0, top - y, y - bottom) + HORIZONTAL_WEIGHT * Math.max(0, left - x, x - right);
  const distances = lines.map(({ parts }) => Math.min(...parts.map(distanceTo)));
  const sloped = distances.includes(0) ? -1 : slopeAt(lines, x, y);
  if (sloped >= 0) return sloped;
  return distances.indexOf(Math.min(...distances));
}

/** Returns the index of the nearest slope within reach of a point, or -1. */
export function slopeAt(lines: readonly RowBox[], x: number, y: number): number {
  const distances = lines.map(({ slope }) => (slope === undefined ? Infinity : distanceToSegment(slope, x, y)));
  return distances.indexOf(Math.min(REACH_PX, ...distances));
}

/** Returns the nearest free place beside a line, for the mark of a reader's note. */
export function badgeBox(lines: readonly RowBox[], line: number, minX: number, width: number): Box {
  const own = lines[line]!;
  const candidates = [own, ...own.parts]
    .flatMap((box) =>
      [box.right + BADGE_PX, box.left - BADGE_PX].map((x) => boxAt(x, centreY(box) - BADGE_PX / 2, BADGE_PX, BADGE_PX)),
    )
    .filter(({ left, right }) => left >= minX && right <= minX + width);
  const isFree = (box: Box): boolean => !lines.some(({ parts }) => parts.some((part) => overlap(part, box)));
  return candidates.find(isFree) ?? candidates[0] ?? { ...own, left: own.right - BADGE_PX };
}

export function highlightBox(box: RowBox): Box {
  return padded(box, HIGHLIGHT_PAD_PX.x, HIGHLIGHT_PAD_PX[box.isNote ? 'note' : 'arrow']);
}

/** The ring of a single note lies on its border. */
export function ringBox(boxes: readonly RowBox[], { label, lines }: SequenceResult): Box {
  const ringed = lines.filter((line) => line !== label).map((line) => boxes[line]!);
  const isNote = ringed.length === 1 && ringed[0]!.isNote;
  return isNote ? ringed[0]! : padded(unionOf(ringed), RING_PAD_PX.x, RING_PAD_PX.y - 1);
}
