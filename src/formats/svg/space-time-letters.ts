/** Places the letters of remarks in a drawn space-time diagram. */
import type { DrawnWindow } from '../../diagram/draw/window';
import { isLaneIn, onScreen } from '../../diagram/frame/frame';
import type { Frame, Stroke } from '../../diagram/frame/frame';
import { pointOf } from '../../diagram/frame/mark-positions';
import { outlineOf } from '../../diagram/labels/draw-labels';
import { COST, obstaclesOf } from '../../diagram/placement/obstacles';
import { isHidden } from '../../diagram/structure/rows';
import { distanceBetween, placeLetter, pointBetween, positionsAround } from './letters';
import type { LetterPosition, PlacedLetter, Point } from './letters';
import type { SvgLetter } from './options';

/** The ends of two arrows within this distance look like one point. */
const SHARED_POINT_PX = 14;
/** The distances from the end of an arrow at which a leader line can meet it. */
const ALONG_ARROW_PX = [26, 40, 56];

export function spaceTimeLetters({ frame, labels }: DrawnWindow, letters: readonly SvgLetter[] = []): PlacedLetter[] {
  const shown = letters.filter(({ event }) => isDrawn(frame, event));
  if (shown.length === 0) return [];
  const { all, bounds } = obstaclesOf(frame);
  for (const [, box] of labels) all.add(outlineOf(box), COST.label);
  return shown.map((letter) => placeLetter(letter, positionsFor(frame, letter.event), all, bounds));
}

function isDrawn(frame: Frame, event: number): boolean {
  const isInWindow = event >= frame.from && event < frame.to && isLaneIn(frame, frame.scene.columns.node[event]!);
  return isInWindow && !isHidden(frame.axis.rows, event);
}

/** Where several arrows meet, a letter points at its own arrow instead of their common end. */
function positionsFor(frame: Frame, event: number): LetterPosition[] {
  const own = frame.strokes.find(({ from, to, x1, x2 }) => (from === event || to === event) && x1 !== x2);
  if (own === undefined) {
    const { x, y } = pointOf(frame, event);
    return positionsAround(onScreen(frame, x, y - frame.base));
  }
  const [start, end] = endsOf(frame, own);
  const [near, far] = own.from === event ? [start, end] : [end, start];
  const otherEnds = frame.strokes.flatMap((stroke) => (stroke === own ? [] : endsOf(frame, stroke)));
  if (otherEnds.every((other) => distanceBetween(other, near) > SHARED_POINT_PX)) return positionsAround(near);
  // The arrows of a broadcast are nearly parallel at their start.
  const isFan = frame.strokes.some((other) => other !== own && other.x1 === own.x1 && other.y1 === own.y1);
  const [from, to] = isFan ? [end, start] : [near, far];
  return ALONG_ARROW_PX.flatMap((alongPx) => {
    const share = Math.min(0.5, alongPx / distanceBetween(from, to));
    return positionsAround(pointBetween(from, to, share));
  });
}

function endsOf(frame: Frame, { x1, y1, x2, y2 }: Stroke): [Point, Point] {
  return [onScreen(frame, x1, y1 - frame.base), onScreen(frame, x2, y2 - frame.base)];
}
