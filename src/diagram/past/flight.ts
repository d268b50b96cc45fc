/** A message in flight: the start of its line, which ends in an envelope. Only a delivery has an arrowhead. */
import { KIND } from '../../trace/trace';
import type { Frame, Stroke } from '../frame/frame';
import { ENVELOPE, ENVELOPE_SIZE } from '../frame/glyphs';
import { PART, keyOf } from '../frame/keys';
import type { Layer } from '../frame/layer';
import { lineOf } from '../frame/message-path';
import type { MessageLine } from '../layout/messages';
import { round } from '../layout/round';
import type { Point } from '../placement/positions';
import type { Present } from './present';

/** `line` is relative to the frame's `base`, and `reach` is the fraction of it that is drawn. */
export interface Flight {
  readonly line: MessageLine;
  reach: number;
}

/** The key is the end of the message. */
export type Flights = ReadonlyMap<number, Flight>;

const MIN_LENGTH_PX = 40;
const STUB_PX = 32;
/** The width of the stub of a message to the sender itself. */
const SELF_PX = 20;

/** `ends` are those of the drawn messages. A duplicate after `lastKnown` has no flight, which would reveal its delivery. */
export function flightsOf(
  frame: Frame,
  ends: readonly number[],
  { last, futureY }: Pick<Present, 'last' | 'futureY'>,
  lastKnown = last,
): Flights {
  const { kind, partner } = frame.scene.columns;
  const flights = new Map<number, Flight>();
  for (const end of ends) {
    if (end <= last || kind[end] === KIND.send) continue;
    const send = partner[end]!;
    if (send < 0 || send > last || (partner[send] !== end && end > lastKnown)) continue;
    const whole = lineOf(frame, send, end);
    const x2 = whole.self ? whole.x1 + SELF_PX : whole.x2;
    const line = { ...whole, x2, y1: whole.y1 - frame.base, y2: whole.y2 - frame.base };
    flights.set(end, { line, reach: Math.max(fractionAtY(line, futureY), MIN_LENGTH_PX / lengthOf(line)) });
  }
  return flights;
}

/** Returns false for a message that has not left its sender yet. */
export function drawFlight(layers: Record<'lines' | 'marks', Layer>, { line, reach }: Flight, look: string): boolean {
  const { end, x1, y1 } = line;
  const { x, y } = pointAt(line, reach);
  if (reach * lengthOf(line) < ENVELOPE_SIZE.halfWidth) return false;
  layers.lines.path(keyOf(end, PART.message), `message ${look}`, `M0 0L${round(x - x1)} ${round(y - y1)}`, x1, y1);
  layers.marks.glyph(keyOf(end, PART.messageEnd), `envelope ${look}`, ENVELOPE, x, y);
  return true;
}

/** Draws only the start of a flight. */
export function drawStub({ lines }: Record<'lines', Layer>, { line, reach }: Flight, look: string): void {
  const { end, x1, y1 } = line;
  const { x, y } = pointAt(line, Math.min(reach, STUB_PX / lengthOf(line)));
  lines.path(keyOf(end, PART.message), `message ${look} stub`, `M0 0L${round(x - x1)} ${round(y - y1)}`, x1, y1);
}

export function strokeOf({ base }: Frame, { line, reach }: Flight): Stroke {
  const { x, y } = pointAt(line, reach);
  return { from: line.send, to: line.send, x1: line.x1, y1: line.y1 + base, x2: x, y2: y + base };
}

export function lengthOf({ x1, y1, x2, y2 }: MessageLine): number {
  return Math.hypot(x2 - x1, y2 - y1) || 1;
}

export function fractionAtY({ y1, y2 }: MessageLine, y: number): number {
  return y2 > y1 ? (y - y1) / (y2 - y1) : 1;
}

export function pointAt({ x1, y1, x2, y2 }: MessageLine, fraction: number): Point {
  return { x: x1 + (x2 - x1) * fraction, y: y1 + (y2 - y1) * fraction };
}
