/** Draws the boxes on the arrows that carry data. */
import type { Box } from '../../trace/figures/data';
import { KIND } from '../../trace/trace';
import { onScreen } from '../frame/frame';
import type { Frame } from '../frame/frame';
import { FRACTION, PART, keyOf } from '../frame/keys';
import { setArrowInset } from '../labels/insets';
import type { Inset } from '../labels/insets';
import { vectorOn } from '../content/clocks/vector-clocks';
import type { Slant } from '../frame/layer';
import { round } from '../layout/round';
import { valueColoursOf } from '../content/colours/value-colours';
import { boxClass, boxWidthPx, drawBox } from '../figures/pen';
import type { Pen } from '../figures/pen';
import type { TrackPen } from './pen';
import { payloadOf } from '../content/tracks/figures';

const HEIGHT_PX = 17;
const GAP_PX = 2;
const MAX_WIDTH_PX = 96;
const MIN_BOX_PX = 64;

export function drawPayloads({ frame, lane }: TrackPen): void {
  const marks = frame.events.filter((event) => frame.scene.columns.node[event] === lane);
  // Boxes are left out where the rows of a lane are much closer than a box is high.
  if (frame.crowded || (frame.axis.moments === undefined && marks.length * HEIGHT_PX > 2 * (frame.bottom - frame.top)))
    return;
  for (const event of marks) drawOnArrow(frame, event);
}

function drawOnArrow(frame: Frame, event: number): void {
  const boxes = payloadOf(frame.scene, event);
  if (boxes === undefined) return;
  const colours = valueColoursOf(frame.scene);
  const coloured = boxes.map((box) => ({ ...box, hue: colours?.carriedBy(event, box) }));
  setArrowInset(frame, event, insetOf(frame, event, coloured, MAX_WIDTH_PX));
}

/** Puts the vector clocks of a story's messages on their arrows. */
export function drawVectorClocks(frame: Frame): void {
  if (!frame.whole) return;
  for (const send of frame.events) {
    const vector = frame.scene.columns.kind[send] === KIND.send ? vectorOn(frame, send) : undefined;
    if (vector !== undefined) setArrowInset(frame, send, insetOf(frame, send, vector.boxes, Infinity));
  }
}

function widthOf(frame: Frame, boxes: readonly Box[]): number {
  return boxes.reduce((sum, box) => sum + boxWidthPx(frame, box) + GAP_PX, -GAP_PX);
}

/** Replaces the oldest boxes with an ellipsis until the rest fits. */
function fitted(frame: Frame, boxes: readonly Box[], maxPx: number): readonly Box[] {
  const first = boxes.findIndex(({ look }) => look !== 'plain');
  if (widthOf(frame, boxes) <= maxPx || boxes.filter(({ look }) => look !== 'plain').length < 2) return boxes;
  const ellipsis: Box[] = boxes[first - 1]?.text === '…' ? [] : [{ text: '…', look: 'plain' }];
  return fitted(frame, [...boxes.slice(0, first), ...ellipsis, ...boxes.slice(first + 1)], maxPx);
}

function insetOf(frame: Frame, event: number, all: readonly Box[], maxPx: number): Inset {
  const boxes = fitted(frame, all, maxPx);
  // If the boxes are still too wide, only one of them has an outline. It takes the space that the plain texts leave.
  const excessPx = Math.max(0, widthOf(frame, boxes) - maxPx);
  const widths = boxes.map((box) => {
    const px = boxWidthPx(frame, box);
    return box.look === 'plain' ? Math.min(px, maxPx) : Math.max(px - excessPx, Math.min(px, MIN_BOX_PX));
  });
  return {
    widthPx: widths.reduce((sum, px) => sum + px + GAP_PX, -GAP_PX),
    heightPx: HEIGHT_PX + 1,
    draw(left, middle, slant) {
      const pen = penAt(frame, keyOf(event, PART.inset), left, middle, slant);
      let x = 0;
      for (const [k, box] of boxes.entries()) {
        const width = widths[k]!;
        if (slant === undefined || box.look === 'plain')
          drawBox(pen, box, { x, y: -HEIGHT_PX / 2, width, height: HEIGHT_PX });
        else drawSlantedBox(pen, box, x, width, slant);
        x += width + GAP_PX;
      }
    },
  };
}

function drawSlantedBox(
  pen: Pen,
  { text, look, colour, hue }: Box,
  x: number,
  width: number,
  { cos, sin }: Slant,
): void {
  const [along, across] = [
    `${round(width * cos)} ${round(width * sin)}`,
    `${round(-HEIGHT_PX * sin)} ${round(HEIGHT_PX * cos)}`,
  ];
  const d = `M0 0l${along}l${across}l${round(-width * cos)} ${round(-width * sin)}z`;
  pen.shape(boxClass(pen, look, colour, hue), d, x, -HEIGHT_PX / 2);
  pen.text(`figure-text ${look}`, pen.ruler.fit(text, width - 6), x + width / 2, 4, 'middle');
}

/** Returns a pen whose origin is at a point on the screen, and whose x axis follows the slant. */
function penAt(frame: Frame, firstKey: number, left: number, middle: number, slant: Slant | undefined): Pen {
  const { cos, sin } = slant ?? { cos: 1, sin: 0 };
  const moved = (x: number, y: number): [number, number] => [left + x * cos - y * sin, middle + x * sin + y * cos];
  let count = 0;
  const nextKey = (): number => firstKey + ++count * FRACTION.perInsetShape;
  return {
    scene: frame.scene,
    ruler: frame.ruler,
    shape(className, d, x, y) {
      const at = onScreen(frame, ...moved(x, y));
      frame.layers.labels.glyph(nextKey(), className, d, at.x, at.y);
    },
    text: (className, content, x, y, anchor) =>
      frame.layers.labels.text(nextKey(), className, content, ...moved(x, y), anchor, slant),
  };
}
