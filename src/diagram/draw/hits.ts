/**
 * Search hits in the window: an arrow glyph in the gutter and a box around the mark, so that shape identifies them as
 * well as colour. The current hit has a thicker box. Zoomed out, there is one glyph per bin of a few pixels.
 */
import { PART, keyOf } from '../frame/keys';
import { eventsBetween, yOf } from '../layout/axis';
import type { Hits } from '../scene/scene';
import { pointOf } from '../frame/mark-positions';
import type { Frame } from '../frame/frame';
import type { Layer } from '../frame/layer';

const GLYPH = 'M0 -4.5L7 0L0 4.5z';
const BOX = 'M-12 -11H12V11H-12z';
const BIN_PX = 6;
/** Offset of the glyph from the gutter's right edge. */
const GLYPH_PX = 9;

/** `gutter` is the layer of the time labels; `boxes` is a layer below the marks. */
export function drawHits(
  frame: Frame,
  find: Pick<Hits, 'active' | 'filter' | 'hits' | 'isHit'>,
  gutter: Layer,
  boxes: Layer,
  crowded: boolean,
): void {
  const { axis, lanes, base } = frame;
  // In filter mode every visible event is a hit, so markers add nothing.
  if (!find.active || find.filter) return;
  if (crowded) {
    for (let y = frame.top; y < frame.bottom; y += BIN_PX) {
      const { from, to } = eventsBetween(axis, y, y + BIN_PX - 0.01);
      const hit = find.hits.at(find.hits.before(from));
      if (hit >= 0 && hit < to)
        gutter.path(keyOf(hit, PART.hit), 'hit-sign', GLYPH, lanes.gutterPx - GLYPH_PX, y + BIN_PX / 2 - base);
    }
    return;
  }
  for (const event of frame.events) {
    if (!find.isHit(event)) continue;
    gutter.path(keyOf(event, PART.hit), 'hit-sign', GLYPH, lanes.gutterPx - GLYPH_PX, yOf(axis, event) - base);
    const { x, y } = pointOf(frame, event);
    if (x > frame.left - 20 && x < frame.right + 20) boxes.path(keyOf(event, PART.hit), 'hit', BOX, x, y - base);
  }
}
