/** Rings: red around a violation or the event of a failure, and green around the event at which a remedy takes effect. */
import { KIND } from '../../trace/trace';
import { conclusionOf } from '../conclusion';
import { roundedRect } from '../figures/pen';
import { keyOf } from '../frame';
import type { Frame } from '../frame';
import { RING, RING_PX } from '../glyphs';
import { laneIndexOf, laneX } from '../layout/lanes';
import { isHidden } from '../layout/rows';
import { pointOf } from '../mark-positions';

const RING_PART = 5;
const CARD_RING_PX = 3.5;

/** The rings are in the top layer, because the plates and boxes of a strip would cover them. */
export function drawRings(frame: Frame): void {
  const conclusion = conclusionOf(frame.scene);
  for (const event of frame.events)
    if (frame.scene.columns.kind[event] === KIND.violation && event !== conclusion?.event)
      drawRing(frame, event, 'failure');
  if (conclusion === undefined) return;
  // The event is not among those of the frame if its node shares the lane of another.
  const { event, isFailure } = conclusion;
  const isShown = event >= frame.from && event < frame.to && !isHidden(frame.axis.rows, event);
  if (isShown && laneIndexOf(frame.lanes, frame.scene.columns.node[event]!) >= 0)
    drawRing(frame, event, isFailure ? 'failure' : 'remedy');
}

/** Rings an event or, if its mark is on a card, that card. */
function drawRing(frame: Frame, event: number, look: string): void {
  const [key, className] = [keyOf(event, RING_PART) + 0.5, `decisive ${look}`];
  const { x, y } = pointOf(frame, event);
  const top = y - frame.base;
  const node = frame.scene.columns.node[event]!;
  const at = frame.whole ? frame.axis.moments!.rowAt(event) : y;
  const { lanes = [], placed } = frame.lanes.strips ?? {};
  const cards = lanes.find((strip) => strip.node === node)?.cards ?? [];
  const card = cards.find((each) => each.at === at && (placed?.some(({ content }) => content === each) ?? true));
  if (card !== undefined) {
    const [acrossPx, alongPx] = [card.acrossPx + 2 * CARD_RING_PX, card.alongPx + 2 * CARD_RING_PX];
    const [d, left] = [roundedRect(acrossPx, alongPx, 6), laneX(frame.lanes, node) - acrossPx / 2];
    frame.layers.labels.path(key, className, d, left, top - alongPx / 2);
    frame.obstacles.push({ left, right: left + acrossPx, top: top - alongPx / 2, bottom: top + alongPx / 2 });
    return;
  }
  frame.layers.labels.glyph(key, className, RING, x, top);
  frame.signs.push({ event, x, y });
  frame.obstacles.push({ left: x - RING_PX, right: x + RING_PX, top: top - RING_PX, bottom: top + RING_PX });
}
