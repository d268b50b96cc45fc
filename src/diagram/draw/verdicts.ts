/**
 * Verdicts across the whole diagram: red for a violation, green for the decisive event of a remedy, and blue for a cost.
 *
 * In a short story that runs downward, the sentence has a band of its own below its row. Otherwise a stripe lies behind
 * the row, and the sentence is an ordinary label.
 */
import type { Decisive } from '../../trace/lesson';
import { KIND } from '../../trace/trace';
import { roundedRect } from '../figures/pen';
import { TEXT_PART, keyOf } from '../frame';
import type { Band, Frame, Label } from '../frame';
import type { PlacedLabels } from '../labels/draw-labels';
import { yOf, yOfRow } from '../layout/axis';
import { IMPORTANCE } from '../layout/importance';
import { LABEL_PX } from '../layout/labels';
import type { LabelBox } from '../layout/labels';
import { laneHalfPx, laneX } from '../layout/lanes';
import { pointOf } from '../mark-positions';
import type { Misfit } from '../placement/place';
import { layOutSentence } from '../placement/sentence';
import { round } from '../round';
import { BOLD_WIDTH_FACTOR } from '../ruler';

const STRIPE_PX = 24;
const STRIPE_PART = 6;
const VERDICT_PART = 5;
/** The keys of the bands count down from here, clear of those of the cones and the fog. */
const FIRST_BAND_KEY = -3_000_000;
const RING_PX = 12;
const CARD_RING_PX = 3.5;
const RING = `M${-RING_PX} 0a${RING_PX} ${RING_PX} 0 1 0 ${2 * RING_PX} 0a${RING_PX} ${RING_PX} 0 1 0 ${-2 * RING_PX} 0z`;
/** Min distance from a row to a green band, and from a caption to it. A violation's mark lies on the edge of its band. */
const LABELS_PX = 26;
const CAPTION_GAP_PX = 8;
/** Space above and below the text of a band. */
const PADDING_PX = { violation: 11, remedy: 8 };
/** Min distance from a band to the next row, and from a violation to the previous row. */
const CLEARANCE_PX = 32;
/** The green band waits this many rows for the end of the story, or else for a gap that no message crosses. */
const MAX_LATER_ROWS = 6;
const MAX_RIGHTWARD_PX = 380;

/** The visible part of the lanes, in frame coordinates. */
interface View {
  readonly left: number;
  readonly right: number;
}

/** Call after the marks and before the strips, whose captions avoid the bands. Returns the labels of the bands, which need no further placement. */
export function drawViolations(frame: Frame, view: View): PlacedLabels {
  const placed: (readonly [Label, LabelBox])[] = [];
  for (const event of frame.events) {
    if (frame.scene.columns.kind[event] !== KIND.violation || frame.emphasis(event) === 'fog') continue;
    const key = keyOf(event, TEXT_PART);
    const at = hasBands(frame) ? frame.labelRequests.findIndex(({ label }) => label.key === key) : -1;
    const request = at < 0 ? undefined : frame.labelRequests.splice(at, 1)[0]!;
    if (request === undefined) drawStripe(frame, event, 'violation');
    else
      placed.push(
        ...addBand(frame, view, 'violation', { ...request.label, text: request.subject?.text ?? request.label.text }),
      );
  }
  return placed;
}

/** Call after the strips are drawn: the band starts below the captions of its row. Returns its labels. */
export function drawRemedy(frame: Frame, view: View): PlacedLabels {
  const decisive = decisiveIn(frame);
  if (decisive === undefined) return [];
  const event = hasBands(frame) ? eventAboveBand(frame, decisive.event) : decisive.event;
  const text = decisive.isFailure ? decisive.verdict : `✓ ${decisive.verdict}`;
  const label = { key: keyOf(event, VERDICT_PART), className: `label ${classOf(frame, 'remedy')}`, text, event };
  if (!hasBands(frame)) {
    requestStripe(frame, label);
    return [];
  }
  if (isInLastRow(frame, event)) {
    // The band hides the ends of the operations that never return, so their question marks would stand alone.
    const others = frame.labelRequests.filter(({ label: { className } }) => className !== 'operation-open');
    frame.labelRequests.splice(0, Infinity, ...others);
  }
  return addBand(frame, view, 'remedy', label);
}

function decisiveIn({ events, scene: { decisive, seenBy } }: Frame): Decisive | undefined {
  return decisive !== undefined && seenBy === undefined && events.includes(decisive.event) ? decisive : undefined;
}

function classOf({ scene }: Frame, name: string): string {
  return scene.decisive?.isFailure === true && !name.includes('violation') ? `${name} cost` : name;
}

function isInLastRow({ axis: { moments } }: Frame, event: number): boolean {
  return moments!.rowAt(event) === moments!.all.length - 1;
}

function hasBands({ whole, rightward }: Frame): boolean {
  return whole && !rightward;
}

/** Reports the sentences that a message crosses. Taller rows make the message steeper, which leaves more space. */
export function crossedSentences({ axis, base }: Frame, placed: PlacedLabels): Misfit[] {
  return placed
    .filter(([, { plate, line }]) => plate === true && line === 0)
    .map(([{ key, text, event }, { x }]) => ({
      key,
      subject: { text, x, y: yOf(axis, event) - base },
      isMinor: false,
    }));
}

/** Draws the bands above the lanes and below the messages. */
export function drawBands(frame: Frame): void {
  const { bands, base, layers, lanes, right, bottom: end } = frame;
  const widthPx = round(Math.max(right, lanes.widthPx) - lanes.gutterPx);
  const draw = (key: number, className: string, top: number, bottom: number): void =>
    layers.regions.path(key, className, `M0 0H${widthPx}V${round(bottom - top)}H0z`, lanes.gutterPx, top - base);
  bands.forEach(({ event, look, top, bottom }, k) => {
    draw(FIRST_BAND_KEY - k, classOf(frame, `verdict-band ${look}`), top, bottom);
    // The lanes end at a verdict that concludes the story.
    if (look === 'remedy' && isInLastRow(frame, event)) draw(FIRST_BAND_KEY + 1, 'verdict-end', bottom, end);
  });
}

/** Returns the y at which the row at `y` ends, if it has a band. */
export function bandEndAt({ axis, bands }: Pick<Frame, 'axis' | 'bands'>, y: number): number | undefined {
  return bands.findLast(({ event }) => yOf(axis, event) === y)?.bottom;
}

function addBand(frame: Frame, view: View, look: Band['look'], label: Label): PlacedLabels {
  const { event } = label;
  const y = yOf(frame.axis, event);
  const top = bandEndAt(frame, y) ?? (look === 'violation' ? y : belowCaptions(frame, event));
  const { lines, x, isCrossed } = layOutSentence(frame, label.text, { ...view, top: top + PADDING_PX[look] });
  const bottom = top + lines.length * LABEL_PX + 2 * PADDING_PX[look];
  frame.bands.push({ event, look, top, bottom });
  frame.rowSpaces.push({ event, abovePx: look === 'violation' ? CLEARANCE_PX : 0, belowPx: bottom - y + CLEARANCE_PX });
  frame.obstacles.push({
    left: frame.left,
    right: frame.right,
    top: top - frame.base,
    bottom: bottom - frame.base,
    hasText: true,
  });
  return lines.map((text, line) => [
    label,
    {
      x,
      y: top - frame.base + PADDING_PX[look] + (line + 0.5) * LABEL_PX + 4,
      anchor: 'middle',
      widthPx: frame.ruler.widthPx(text) * BOLD_WIDTH_FACTOR,
      text,
      line,
      ...(isCrossed && { plate: true }),
    },
  ]);
}

/** Returns the y below the labels of a row and the captions in its strips. */
function belowCaptions({ axis, base, obstacles }: Frame, event: number): number {
  const row = axis.moments!.rowAt(event);
  const nextY = row + 1 < axis.moments!.all.length ? yOfRow(axis, row + 1) : Infinity;
  const captions = obstacles.filter(
    ({ isOfStrip, hasText, top }) => isOfStrip === true && hasText === true && top + base < nextY - CLEARANCE_PX,
  );
  return Math.max(yOfRow(axis, row) + LABELS_PX, ...captions.map(({ bottom }) => bottom + base + CAPTION_GAP_PX));
}

/** Returns an event of the row above the green band. */
function eventAboveBand({ axis, strokes }: Frame, decisive: number): number {
  const moments = axis.moments!;
  const first = moments.rowAt(decisive);
  const last = moments.all.length - 1;
  if (last - first <= MAX_LATER_ROWS) return moments.all[last]!.events[0]!;
  for (let row = first; row <= first + MAX_LATER_ROWS; row++) {
    const y = yOfRow(axis, row) + 1;
    if (strokes.every(({ y1, y2 }) => y1 > y || y2 < y)) return moments.all[row]!.events[0]!;
  }
  return decisive;
}

/** Rings the decisive event or, if its mark is on a card, that card. Call before the strips, whose captions avoid it. */
export function drawRing(frame: Frame): void {
  const event = decisiveIn(frame)?.event;
  if (event === undefined) return;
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
    frame.layers.lines.path(keyOf(event, VERDICT_PART) + 0.5, classOf(frame, 'decisive'), d, left, top - alongPx / 2);
    frame.obstacles.push({ left, right: left + acrossPx, top: top - alongPx / 2, bottom: top + alongPx / 2 });
    return;
  }
  frame.layers.lines.glyph(keyOf(event, VERDICT_PART) + 0.5, classOf(frame, 'decisive'), RING, x, top);
  frame.obstacles.push({ left: x - RING_PX, right: x + RING_PX, top: top - RING_PX, bottom: top + RING_PX });
}

function drawStripe(frame: Frame, event: number, look: Band['look']): void {
  const { axis, base, left, right } = frame;
  const half = Math.min(STRIPE_PX, axis.spacing === 'even' ? axis.rowPx - 2 : STRIPE_PX) / 2;
  const d = `M0 ${-half}H${round(right - left)}V${half}H0z`;
  frame.layers.bands.path(
    keyOf(event, STRIPE_PART),
    classOf(frame, `${look}-stripe`),
    d,
    left,
    yOf(axis, event) - base,
  );
}

/** Draws the stripe of a remedy, and requests its sentence on the wider side of the event. */
function requestStripe(frame: Frame, label: Label): void {
  const { event } = label;
  drawStripe(frame, event, 'remedy');
  const node = frame.scene.columns.node[event]!;
  const { x: markX, y } = pointOf(frame, event);
  const isRight = frame.right - markX >= markX - frame.left;
  const halfPx = laneHalfPx(frame.lanes, node, event);
  const x = halfPx === 0 ? markX : laneX(frame.lanes, node) + (isRight ? halfPx : -halfPx);
  const maxPx = frame.rightward ? MAX_RIGHTWARD_PX : (isRight ? frame.right - x : x - frame.left) - 3 * RING_PX;
  const text = frame.ruler.fit(label.text, maxPx / BOLD_WIDTH_FACTOR);
  const widthPx = frame.ruler.widthPx(text) * BOLD_WIDTH_FACTOR;
  const anchor = isRight ? 'start' : 'end';
  frame.labelRequests.push({
    label: { ...label, text },
    priority: IMPORTANCE.violation,
    candidates: [{ x: x + (isRight ? 2 : -2) * RING_PX, y: y - frame.base + 4, anchor, widthPx }],
    subject: { text: label.text, x, y: y - frame.base, node, wide: true },
  });
}
