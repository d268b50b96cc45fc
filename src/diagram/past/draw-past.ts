/** Draws a recorded window up to an event. The future is blank except for the lanes and the messages in flight. */
import { KIND } from '../../trace/trace';
import { nodesIn } from '../content/text-frame';
import { drawLanes } from '../draw/lanes';
import type { Frame, Label } from '../frame/frame';
import { PART, eventOfKey, partOfKey } from '../frame/keys';
import { drawLabels } from '../labels/draw-labels';
import type { PlacedLabels } from '../labels/draw-labels';
import { yOf } from '../layout/axis';
import { laneX } from '../layout/lanes';
import { round } from '../layout/round';
import { drawStripTexts, drawStrips } from '../strips/draw';
import { drawFlight, drawStub, strokeOf } from './flight';
import { lookOf, trafficAt } from './in-flight';
import type { Traffic } from './in-flight';
import { interpolate } from './instant';
import type { Instant } from './instant';
import { SAME_ROW_PX, lastVisibleEvent, presentAt } from './present';
import type { Present } from './present';
import type { Recording, Shape, TargetLayers } from './recording';
import { pastStrips } from './strips';
import { trafficBetween } from './travel';

export interface Past {
  /** The last event that has happened. */
  readonly last: number;
  /** False to omit the signs that belong to a past event, but that only the result of the run proves. */
  readonly showsOutcome: boolean;
  /** The y to which the lanes run. */
  readonly bottom: number;
  /** Set for a frame of a motion, which has reached `last`. */
  readonly instant?: Instant | undefined;
}

const OUTCOME_LABELS: ReadonlySet<number> = new Set([PART.effect, PART.effectVerdict, PART.result]);
/** The cover extends beyond the frame, as the strips do. */
const OVERSCAN_PX = 80;
const MAX_ENVELOPES_AT_RESULT = 3;

/** The messages of each still picture, by its last event. Each frame of a motion needs two of them. */
const stills = new WeakMap<Recording, Map<number, Traffic>>();

/** Returns the frame with the hit targets and the bounds of what is drawn. */
export function drawPast(recording: Recording, target: TargetLayers, past: Past): Frame {
  const present = presentAt(recording, past.last);
  const frame = pastFrame(recording, present);
  recording.forwardTo(target);
  for (const recorded of recording.shapes) {
    if (recorded.kind === 'outcome' && !past.showsOutcome) continue;
    const shape = pastShape(frame, present, recorded);
    shape?.draw(target[shape.layer], shape);
  }
  drawLanes(frame);
  const stripTexts = drawStrips({ ...frame, obstacles: [] });
  coverFuture(frame, coverY(recording, present, past), past.bottom);
  const traffic = pastTraffic(recording, past);
  const muted = mutedSends(frame, past, traffic);
  const stubs = stubEnds(frame, muted, traffic);
  for (const flight of traffic.flights.values()) {
    const look = `${lookOf(frame, flight)}${muted.includes(flight.line.send) ? ' muted' : ''}`;
    if (stubs.has(flight.line.end)) drawStub(frame.layers, flight, look);
    else if (drawFlight(frame.layers, flight, look)) frame.strokes.push(strokeOf(frame, flight));
  }
  const labels = [
    ...pastMarkLabels(recording, present, past.showsOutcome),
    ...traffic.labels.flatMap(({ end, lines }) => (stubs.has(end) ? [] : lines)),
    ...traffic.receivers.filter(([{ event }]) => !stubs.has(event)),
  ];
  drawStripTexts(frame, stripTexts, labels);
  drawLabels(frame, labels);
  return frame;
}

export function drawWholeRun({ frame, shapes, stripTexts, labels, forwardTo }: Recording, target: TargetLayers): Frame {
  forwardTo(target);
  for (const shape of shapes) shape.draw(target[shape.layer], shape);
  drawStripTexts(frame, stripTexts, labels);
  drawLabels(frame, labels);
  return frame;
}

/** Many envelopes would compete with the result, so those of the verdict's background are gray at its step. */
function mutedSends({ axis, scene }: Frame, { last, showsOutcome }: Past, { flights }: Traffic): readonly number[] {
  if (!showsOutcome || flights.size <= MAX_ENVELOPES_AT_RESULT || scene.sentence === undefined) return [];
  const { event, background = [], subjects = [] } = scene.sentence;
  const isAtResult = yOf(axis, lastVisibleEvent(axis, last)) === yOf(axis, event);
  return isAtResult ? background.filter((send) => !subjects.includes(send)) : [];
}

/** At the step of a deciding vote, the gray messages are stubs without labels, because they surround its collector. */
function stubEnds({ scene }: Frame, muted: readonly number[], { flights }: Traffic): ReadonlySet<number> {
  const isVote = scene.columns.kind[scene.sentence?.event ?? -1] === KIND.quorum;
  return new Set([...flights].flatMap(([end, { line }]) => (isVote && muted.includes(line.send) ? end : [])));
}

function pastTraffic(recording: Recording, { last, instant }: Past): Traffic {
  if (instant === undefined) return stillTraffic(recording, last);
  return trafficBetween(recording, instant, stillTraffic(recording, instant.from), stillTraffic(recording, instant.to));
}

function stillTraffic(recording: Recording, last: number): Traffic {
  const known = stills.get(recording) ?? new Map<number, Traffic>();
  stills.set(recording, known);
  if (!known.has(last)) {
    const present = presentAt(recording, last);
    const traffic = trafficAt(recording, present, {
      frame: pastFrame(recording, present),
      // The space of the outcome stays free, so that no envelope moves when it appears.
      labels: pastMarkLabels(recording, present, true),
      flightsAt: (earlier) => stillTraffic(recording, earlier).flights,
    });
    known.set(last, traffic);
  }
  return known.get(last)!;
}

function coverY(recording: Recording, { futureY }: Present, { instant }: Past): number {
  if (instant === undefined) return futureY;
  return interpolate(futureY, presentAt(recording, instant.next).futureY, instant.fraction);
}

function pastFrame(recording: Recording, present: Present): Frame {
  const { frame } = recording;
  const { last, futureY } = present;
  const strips = pastStrips(recording, present);
  return {
    ...frame,
    lastShown: last,
    lanes: { ...frame.lanes, ...(strips && { strips }) },
    spots: frame.spots.filter(({ event }) => event <= last),
    strokes: frame.strokes.filter(({ from, to }) => Math.max(from, to) <= last),
    obstacles: frame.obstacles
      .filter(({ top }) => top < futureY)
      .map((obstacle) => ({ ...obstacle, bottom: Math.min(obstacle.bottom, futureY) })),
    texts: new Map(),
    laneTexts: new Set(),
    labelBounds: [],
  };
}

/** Returns the part of a shape that has happened. The lanes and strips are drawn separately. */
function pastShape(frame: Frame, { last, rowY }: Present, shape: Shape): Shape | undefined {
  const { layer, key, kind, d, x, y } = shape;
  if (layer === 'lanes' || kind === 'block') return undefined;
  const maxY = rowY + SAME_ROW_PX + 1;
  if (kind === 'expiries') {
    const expiries = d.split(/(?=M)/).filter((line) => y + Number.parseFloat(line.split(' ')[1]!) <= maxY);
    return expiries.length === 0 ? undefined : { ...shape, d: expiries.join('') };
  }
  const hasEvent = key >= 0 && layer !== 'times' && !(frame.crowded && layer === 'bars');
  if (hasEvent ? eventOfKey(key) <= last : y <= maxY) return shape;
  // The events of a mark share one dot, which has the key of any of them.
  const isShared = kind === 'dot' && frame.spots.some((spot) => spot.x === x && spot.y - frame.base === y);
  return isShared ? { ...shape, className: 'mark dot' } : undefined;
}

/** Returns the labels that are not on arrows. A label may lie far below its event, as that of a lease's expiry does. */
function pastMarkLabels({ frame, labels }: Recording, present: Present, showsOutcome: boolean): PlacedLabels {
  const subjects = new Map(frame.labelRequests.map(({ label, subject }) => [label.key, subject]));
  const hasHappened = ({ key, event }: Label, labelY: number): boolean => {
    const part = partOfKey(key);
    if (part === PART.type || event > present.last || (!showsOutcome && OUTCOME_LABELS.has(part))) return false;
    if (part === PART.text || part === PART.fate || part === PART.result) return true;
    const subject = subjects.get(key);
    if (subject === undefined || !('y' in subject)) return labelY <= present.futureY;
    return subject.y <= (part === PART.track ? present.rowY + SAME_ROW_PX : present.futureY);
  };
  return labels.filter(([label, box]) => hasHappened(label, frame.rightward ? box.x : box.y));
}

/** Covers the lanes, strips and walls below the present, and continues each lane as a dotted line. */
function coverFuture(frame: Frame, futureY: number, bottom: number): void {
  const { base, lanes, layers } = frame;
  const y = Math.max(futureY, frame.top - base - OVERSCAN_PX);
  const heightPx = round(bottom - base - y);
  if (heightPx <= 0) return;
  const widthPx = round(Math.max(frame.right, lanes.widthPx));
  layers.regions.path(-1, 'future-cover', `M0 0H${widthPx}V${heightPx + OVERSCAN_PX}H0z`, 0, y);
  const lines = nodesIn(frame).map((node) => `M${round(laneX(lanes, node))} 0v${heightPx}`);
  layers.regions.path(-2, 'future-lane', lines.join(''), 0, y);
}
