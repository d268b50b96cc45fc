/** Writes the result of a story on a plate beside its ring, in the space that the labels leave. */
import { resultText } from '../content/result/result-text';
import { isRingAtCause, ringedEvent } from '../content/result/ring-event';
import { lookOfSentence, shownSentence } from '../content/result/sentence';
import type { LabelBox } from '../layout/labels';
import { roundedRect } from '../figures/pen';
import { extentOnScreen, onScreen } from '../frame/frame';
import type { Frame, Label } from '../frame/frame';
import { RESULT_SIGNS } from '../frame/glyphs';
import { FRACTION, PART, keyOf, partOfKey } from '../frame/keys';
import { clipped } from '../frame/message-path';
import { outlineOf } from '../labels/draw-labels';
import type { PlacedLabels } from '../labels/draw-labels';
import { laneX } from '../layout/lanes';
import { round } from '../layout/round';
import { shapeOfExtent } from '../layout/shapes';
import { COST, obstaclesOf } from '../placement/obstacles';
import type { Obstacles } from '../placement/obstacles';
import { boxesOf } from '../placement/place';
import { PAD_X_PX, PAD_Y_PX, placeRingLabel } from '../placement/ring-label';
import type { RingBounds, RingLabel } from '../placement/ring-label';

/** The width that the check mark or the cross adds to a plate, and the distance of its centre from the edge. */
const SIGN_PX = 12;
const SIGN_X_PX = 8;
/** In a long story, the plate stays within this distance of its ring on the time axis. */
const NEAR_PX = 240;

/** Draws the plate and its leader line, and returns the lines of the text. `windowPx` is the width of the window. */
export function drawResult(frame: Frame, ring: RingBounds, obstacles: Obstacles, windowPx: number): PlacedLabels {
  const kind = lookOfSentence(shownSentence(frame.scene)!);
  const look = isRingAtCause(frame) ? `${kind} hollow` : kind;
  const [event, text, sign] = [ringedEvent(frame), resultText(frame.scene), RESULT_SIGNS[kind]];
  const signPx = sign === '' ? 0 : SIGN_PX;
  const label: Label = { key: keyOf(event, PART.result), className: `ring-label ${look}`, text, event };
  avoidOtherStrips(frame, event, obstacles);
  if (text === '') return [];
  const placeAmong = (area: Obstacles | undefined): RingLabel | undefined =>
    area && placeRingLabel(label, signPx, ring, frame.ruler, area);
  const position = placeAmong(withinWindow(frame, ring, obstacles, windowPx)) ?? placeAmong(obstacles);
  if (position === undefined) return [];
  const { block, shape, leader } = position;
  let shapes = 0;
  const draw = (name: string, d: string, screenX: number, screenY: number): void => {
    const { x, y } = onScreen(frame, screenX, screenY);
    frame.layers.labels.glyph(
      label.key + FRACTION.outline + shapes++ * FRACTION.perLine,
      `${name} ${look}`,
      d,
      x,
      y,
      'outcome',
    );
  };
  if (leader !== undefined)
    draw('ring-leader', `M0 0L${round(leader.x2 - leader.x1)} ${round(leader.y2 - leader.y1)}`, leader.x1, leader.y1);
  const [left, top] = [shape.x - shape.halfWidth, shape.y - shape.halfHeight];
  draw('ring-plate', roundedRect(2 * shape.halfWidth, 2 * shape.halfHeight, 4), left, top);
  if (sign !== '') draw('ring-sign', sign, left + SIGN_X_PX, shape.y);
  const [right, bottom] = [shape.x + shape.halfWidth, shape.y + shape.halfHeight];
  frame.obstacles.push({ ...extentOnScreen(frame, { left, top, right, bottom }), isResult: true });
  const textShape = { ...shape, x: shape.x + signPx / 2, halfWidth: block.widthPx / 2, halfHeight: block.heightPx / 2 };
  return boxesOf({ block, shape: textShape, alignment: 'middle' });
}

/** Narrows the bounds of a story that is wider than its window, if its ring is visible without scrolling. */
function withinWindow(frame: Frame, ring: RingBounds, obstacles: Obstacles, windowPx: number): Obstacles | undefined {
  const { bounds } = obstacles;
  const isCut = frame.whole && !frame.rightward && ring.x < windowPx && windowPx < bounds.right;
  return isCut && frame.printed === undefined ? { ...obstacles, bounds: { ...bounds, right: windowPx } } : undefined;
}

/** On the strip of another node, the plate would seem to describe that node. */
function avoidOtherStrips(frame: Frame, event: number, { all }: Obstacles): void {
  const x = laneX(frame.lanes, frame.scene.columns.node[event]!);
  for (const { left, top, right, bottom, isOfStrip, coverable } of frame.obstacles) {
    if (isOfStrip !== true || coverable !== true || (left <= x && x <= right)) continue;
    all.add(shapeOfExtent(extentOnScreen(frame, { left, top, right, bottom })), COST.lane);
  }
}

/** Returns the obstacles around the ring of a long story, which places its labels without them. */
export function obstaclesNear(frame: Frame, ring: RingBounds, labels: PlacedLabels): Obstacles {
  const ringY = onScreen(frame, ring.x, ring.y).y + frame.base;
  const [top, bottom] = [Math.max(frame.top, ringY - NEAR_PX), Math.min(frame.bottom, ringY + NEAR_PX)];
  const strokes = frame.strokes
    .filter(({ y1, y2 }) => y2 >= top && y1 <= bottom)
    .map((stroke) => ({ ...stroke, ...clipped(stroke, top, bottom) }));
  const obstacles = obstaclesOf({ ...frame, top, bottom, strokes });
  for (const [, box] of labels) obstacles.all.add(outlineOf(box), COST.label);
  return obstacles;
}

/** Returns the box of a label. That of a line of the result includes its part of the plate. */
export function withPlate([{ key }, box]: PlacedLabels[number]): LabelBox {
  if (partOfKey(key) !== PART.result) return box;
  return { ...box, widthPx: box.widthPx + 2 * (SIGN_PX + PAD_X_PX), padPx: PAD_Y_PX };
}

/** Returns the lower edge of the plate, or undefined if no label is the result. */
export function resultBottom(labels: PlacedLabels): number | undefined {
  const lastLine = labels.findLast(([{ key }]) => partOfKey(key) === PART.result);
  if (lastLine === undefined) return undefined;
  const { y, halfHeight } = outlineOf(withPlate(lastLine));
  return y + halfHeight;
}
