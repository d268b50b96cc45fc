/** The extents of the messages and the notes. They are computed once, so that a step does not search the SVG. */
import { BADGE } from '../../../src/diagram/frame/glyphs';
import { overlap } from '../../../src/diagram/layout/occupied';
import { boxAt, centreX, centreY } from './layout/metrics';
import type { Box } from './layout/metrics';
import { glyphAt } from './svg-elements';

const BADGE_PX = 14;
/** Rows are read across the picture, so a horizontal distance counts less than a vertical one. */
const HORIZONTAL_WEIGHT = 0.1;
/** A click this far below the last line still selects it. */
const REACH_PX = 4;

/** The extent of a message with its label, or of a note, in the coordinates of the SVG. */
export interface LineBox extends Box {
  readonly group: SVGGElement;
  readonly isNote: boolean;
  /** All that the line draws. Unlike the extents, the parts of two lines never overlap. */
  readonly parts: readonly Box[];
  /** The ticks of a note with votes, by lane. */
  readonly ticks?: ReadonlyMap<number, Box> | undefined;
}

/** Returns the index of the line nearest to a point, or -1 below the last line. */
export function nearestLine(lines: readonly LineBox[], x: number, y: number): number {
  if (lines.every(({ bottom }) => y > bottom + REACH_PX)) return -1;
  const distanceTo = ({ left, right, top, bottom }: Box): number =>
    Math.max(0, top - y, y - bottom) + HORIZONTAL_WEIGHT * Math.max(0, left - x, x - right);
  const distances = lines.map(({ parts }) => Math.min(...parts.map(distanceTo)));
  return distances.indexOf(Math.min(...distances));
}

/** Returns the mark of a reader's note, at the nearest free place beside its line. */
export function noteBadge(svg: SVGSVGElement, lines: readonly LineBox[], line: number): SVGElement {
  const { x: minX, width } = svg.viewBox.baseVal;
  const own = lines[line]!;
  const candidates = [own, ...own.parts]
    .flatMap((box) =>
      [box.right + BADGE_PX, box.left - BADGE_PX].map((x) => boxAt(x, centreY(box) - BADGE_PX / 2, BADGE_PX, BADGE_PX)),
    )
    .filter(({ left, right }) => left >= minX && right <= minX + width);
  const isFree = (box: Box): boolean => !lines.some(({ parts }) => parts.some((part) => overlap(part, box)));
  const place = candidates.find(isFree) ?? candidates[0] ?? { ...own, left: own.right - BADGE_PX };
  const badge = glyphAt('badge', BADGE, centreX(place), centreY(place));
  badge.dataset['line'] = String(line);
  return badge;
}
