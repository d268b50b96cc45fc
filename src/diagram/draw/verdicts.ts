/**
 * Rings: red around the event of a failure, and green around the event at which a remedy takes effect. A story has only
 * the ring of its sentence. Any other view also has one around each violation.
 */
import { KIND } from '../../trace/trace';
import { shownSentence, lookOfSentence, recovers } from '../content/result/sentence';
import { roundedRect } from '../figures/pen';
import type { RingBounds } from '../placement/ring-label';
import { onScreen } from '../frame/frame';
import type { Frame } from '../frame/frame';
import { RING, RING_PX } from '../frame/glyphs';
import { FRACTION, PART, keyOf } from '../frame/keys';
import { laneIndexOf } from '../structure/lane-list';
import { laneX } from '../layout/lanes';
import { isHidden } from '../structure/rows';
import { pointOf } from '../frame/mark-positions';
import { momentsOf } from '../structure/row-axis';
import { yOf } from '../layout/axis';
import { round } from '../layout/round';
import { ringedEvent } from '../content/result/ring-event';

const CARD_RING_PX = 3.5;

/** Returns the ring of the sentence. The rings are in the top layer, because a strip would cover them. */
export function drawRings(frame: Frame): RingBounds | undefined {
  const sentence = shownSentence(frame.scene);
  if (sentence === undefined || momentsOf(frame.axis) === undefined)
    for (const event of frame.events)
      if (frame.scene.columns.kind[event] === KIND.violation && event !== sentence?.event)
        drawRing(frame, event, recovers(frame.scene, event) ? 'outcome' : 'failure');
  const event = ringedEvent(frame);
  // The event is not among those of the frame if its node shares the lane of another.
  const isShown = event >= frame.from && event < frame.to && !isHidden(frame.axis.rows, event);
  if (!isShown || laneIndexOf(frame.lanes, frame.scene.columns.node[event]!) < 0) return undefined;
  return drawRing(frame, event, lookOfSentence(sentence!));
}

/** Rings an event or, if its mark is on a card, that card. */
function drawRing(frame: Frame, event: number, look: string): RingBounds {
  const [key, className] = [keyOf(event, PART.ring) + FRACTION.outline, `decisive ${look}`];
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
    frame.layers.labels.path(key, className, d, left, top - alongPx / 2, 'outcome');
    frame.obstacles.push({ left, right: left + acrossPx, top: top - alongPx / 2, bottom: top + alongPx / 2 });
    const half = onScreen(frame, acrossPx / 2, alongPx / 2);
    return { ...onScreen(frame, left + acrossPx / 2, top), halfWidth: half.x, halfHeight: half.y };
  }
  frame.layers.labels.glyph(key, className, RING, x, top, 'outcome');
  frame.signs.push({ event, x, y });
  frame.obstacles.push({ left: x - RING_PX, right: x + RING_PX, top: top - RING_PX, bottom: top + RING_PX });
  return { ...onScreen(frame, x, top), halfWidth: RING_PX, halfHeight: RING_PX };
}

/** Tints all lanes for the period that the sentence measures. If it names nodes, their blocks have the tint instead. */
export function drawMeasuredPeriod({ axis, base, bottom, lanes, layers, scene, top }: Frame): void {
  const sentence = shownSentence(scene);
  if (sentence?.period === undefined || sentence.period.nodes !== undefined) return;
  const { from, to } = sentence.period;
  const [y1, y2] = [Math.max(top, yOf(axis, from)), Math.min(bottom, yOf(axis, to))];
  const d = `M0 0H${lanes.widthPx - lanes.gutterPx}V${round(y2 - y1)}H0z`;
  if (y2 > y1) layers.bands.path(keyOf(from, PART.period), 'measured', d, lanes.gutterPx, y1 - base, 'outcome');
}
