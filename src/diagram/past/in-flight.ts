/** Lays out the messages in flight while the future is hidden. Each has its whole label, and one look for any fate. */
import { nodesIn } from '../content/text-frame';
import { withPlate } from '../draw/result';
import { messageClass } from '../content/colours/colours';
import { onScreen } from '../frame/frame';
import type { Frame, Label } from '../frame/frame';
import { PART, eventOfKey, partOfKey } from '../frame/keys';
import type { PlacedLabels } from '../labels/draw-labels';
import { LABEL_PX, extentOf } from '../layout/labels';
import type { LabelBox, LabelRequest } from '../layout/labels';
import { laneX } from '../layout/lanes';
import type { MessageLine } from '../layout/messages';
import { createShapeIndex, shapeOfExtent } from '../layout/shapes';
import type { Point } from '../placement/positions';
import { MAX_REACH, envelopeOf, placeEnvelopes } from './envelopes';
import { flightsOf, fractionAtY, pointAt } from './flight';
import type { Flight, Flights } from './flight';
import { receiverLabels } from './receivers';
import type { Present } from './present';
import type { Recording } from './recording';

/** The lines of one label. `end` identifies the arrow that carries it. */
export interface ArrowLabel {
  readonly key: number;
  readonly end: number;
  readonly lines: PlacedLabels;
}

/** The messages in flight, by their ends, and the labels of all messages that have been sent. */
export interface Traffic {
  readonly flights: Flights;
  readonly labels: readonly ArrowLabel[];
  readonly receivers: PlacedLabels;
}

/** The picture of a step without its messages in flight. */
interface Backdrop {
  readonly frame: Frame;
  readonly labels: PlacedLabels;
  /** Returns the flights of an earlier step. */
  readonly flightsAt: (last: number) => Flights;
}

/** The distance from the centre of an envelope to a label after it. */
const AFTER_TIP_PX = 10;
/** An arrow is not extended to a label that starts further than this in the future. The label moves to its tip. */
const MAX_AHEAD_PX = 40;
/** The points of a label that may lie below the tip, as fractions of its width, best first. */
const TIP_ANCHORS = [0.5, 0.35, 0.65, 0.2, 0.8, 0.05, 0.95];
const LANE_GAP_PX = 4;

export function trafficAt(recording: Recording, present: Present, backdrop: Backdrop): Traffic {
  const { frame } = recording;
  const flights = flightsOf(frame, messageEndsOf(recording), present);
  const labels: ArrowLabel[] = [];
  const unplaced: (readonly [Label, Flight])[] = [];
  for (const request of frame.labelRequests) {
    const { label } = request;
    if (partOfKey(label.key) !== PART.type) continue;
    const lines = recording.labels.filter(([{ key }]) => key === label.key);
    const boxes = lines.map(([, box]) => box);
    const points = boxes.flatMap((box) => cornersOf(frame, box));
    const ends = endsOf(request, points);
    const nearest = flights.get(ends[0]!);
    const flight = nearest ?? ends.map((end) => flights.get(end)).find((each) => each !== undefined);
    const isNear = points.some(({ y }) => label.inset !== undefined || y < present.futureY + MAX_AHEAD_PX);
    if (ends[0]! <= present.last) labels.push({ key: label.key, end: ends[0]!, lines });
    else if (nearest !== undefined && isNear) {
      nearest.reach = Math.max(nearest.reach, ...points.map((point) => fractionAt(nearest.line, point)));
      extendTo(
        tipOf(nearest).y,
        ends.flatMap((end) => flights.get(end) ?? []),
      );
      labels.push({ key: label.key, end: nearest.line.end, lines: withoutFate(frame, lines, nearest) });
    } else if (flight !== undefined) unplaced.push([label, flight]);
  }
  const fixedTexts = [...stripTextBoxes(backdrop.frame), ...backdrop.labels.map(withPlate)];
  const texts = (): LabelBox[] => [...fixedTexts, ...labels.flatMap(({ lines }) => lines.map(([, box]) => box))];
  placeEnvelopes(backdrop.frame, flights, { last: present.last, texts: texts(), flightsAt: backdrop.flightsAt });
  for (const [label, flight] of unplaced) {
    const box = boxAtTip(frame, label, flight, texts(), flights);
    labels.push({ key: label.key, end: flight.line.end, lines: withoutFate(frame, [[label, box]], flight) });
  }
  return { flights, labels, receivers: receiverLabels(backdrop.frame, flights, texts()) };
}

export function messageEndsOf({ shapes }: Recording): number[] {
  return shapes.filter(({ kind }) => kind === 'message').map(({ key }) => eventOfKey(key));
}

/** The text of a strip can extend into the future, where the strip itself is no obstacle. */
function stripTextBoxes(frame: Frame): LabelBox[] {
  return (frame.lanes.strips?.placed ?? []).map(({ x, top, content: { acrossPx, alongPx } }) => {
    const centre = onScreen(frame, x, top - frame.base + alongPx / 2);
    const size = onScreen(frame, acrossPx, alongPx);
    return {
      x: centre.x,
      y: centre.y + LABEL_PX / 2,
      anchor: 'middle',
      widthPx: size.x,
      padPx: (size.y - LABEL_PX) / 2,
    };
  });
}

/** Returns the ends of the arrows that share a label, starting with the arrow that is nearest to its corners. */
function endsOf({ label, subject }: LabelRequest<Label>, corners: readonly Point[]): readonly number[] {
  if (subject === undefined || !('arrows' in subject)) return [label.event];
  const centre = centreOf(corners);
  const distance = (line: MessageLine): number => {
    const { x, y } = pointAt(line, fractionAt(line, centre));
    return Math.hypot(x - centre.x, y - centre.y);
  };
  return [...subject.arrows, ...(subject.fallbacks ?? [])]
    .sort((a, b) => distance(a) - distance(b))
    .map(({ send, end }) => (end < 0 ? send : end));
}

/** The arrows of a broadcast end at one height, although only one of them has the label. */
function extendTo(y: number, flights: readonly Flight[]): void {
  for (const flight of flights) flight.reach = Math.max(flight.reach, fractionAtY(flight.line, y));
}

/** Returns the first free position below the tip of an arrow. */
function boxAtTip(
  frame: Frame,
  { text, inset }: Label,
  flight: Flight,
  texts: readonly LabelBox[],
  flights: Flights,
): LabelBox {
  const widthPx = frame.ruler.widthPx(text) + (inset?.widthPx ?? 0);
  const tip = tipOf(flight);
  const x = leftBetweenLanes(frame, tip.x, widthPx);
  const start = frame.rightward ? { x: tip.y + AFTER_TIP_PX, y: tip.x } : { x, y: tip.y + LABEL_PX + 6 };
  const taken = createShapeIndex(frame.rightward);
  for (const box of texts) taken.add(shapeOfExtent(extentOf(box, LABEL_PX)));
  for (const each of flights.values()) taken.add(envelopeOf(frame, each));
  for (let { y } = start; ; y += LABEL_PX / 2) {
    const box: LabelBox = { x: start.x, y, anchor: 'start', widthPx };
    if (taken.weightAt(shapeOfExtent(extentOf(box, LABEL_PX)), 1) === 0) return box;
  }
}

/** Returns the left edge of a text that spans `x`. The text is centred unless a shift keeps it off the lanes. */
function leftBetweenLanes(frame: Frame, x: number, widthPx: number): number {
  const laneXs = nodesIn(frame).map((node) => laneX(frame.lanes, node));
  const lefts = TIP_ANCHORS.map((anchor) =>
    Math.max(frame.left, Math.min(frame.right - widthPx, x - anchor * widthPx)),
  );
  const isClear = (left: number): boolean =>
    laneXs.every((lane) => lane < left - LANE_GAP_PX || lane > left + widthPx + LANE_GAP_PX);
  return lefts.find(isClear) ?? lefts[0]!;
}

export function withoutFate(frame: Frame, lines: PlacedLabels, flight: Flight): PlacedLabels {
  return lines.map(([label, box]) => [{ ...label, className: `label type ${lookOf(frame, flight)}` }, box]);
}

/** Returns the reach at which an arrow passes the centre of its label. */
export function reachOfLabel(frame: Frame, { lines }: ArrowLabel, { line }: Flight): number {
  return fractionAt(line, centreOf(lines.flatMap(([, box]) => cornersOf(frame, box))));
}

export function lookOf(frame: Frame, { line }: Flight): string {
  return `sent ${messageClass(frame.scene, line.send)}`.trim();
}

/** Returns the corners of a label, in frame coordinates. */
function cornersOf(frame: Frame, box: LabelBox): Point[] {
  const { left, right, top, bottom } = extentOf(box, LABEL_PX);
  return [left, right].flatMap((x) => [top, bottom].map((y) => onScreen(frame, x, y)));
}

function tipOf({ line, reach }: Flight): Point {
  return pointAt(line, Math.min(MAX_REACH, reach));
}

/** Returns the fraction of a line at which it is nearest to a point. */
function fractionAt({ x1, y1, x2, y2 }: MessageLine, { x, y }: Point): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  return Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
}

function centreOf(points: readonly Point[]): Point {
  return { x: mean(points.map(({ x }) => x)), y: mean(points.map(({ y }) => y)) };
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / (values.length || 1);
}
