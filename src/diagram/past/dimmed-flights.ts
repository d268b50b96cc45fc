/** Draws the messages in flight above the dimmed future of a short story. The rest of each arrow stays dimmed. */
import { messageClass } from '../content/colours/colours';
import { futureFrom } from '../draw/veil-edge';
import { withMuting } from '../frame/emphasis';
import type { Frame, Layers, Stroke } from '../frame/frame';
import { placeEnvelopes } from './envelopes';
import { drawFlight, flightsOf } from './flight';
import type { Flights } from './flight';
import type { Instant } from './instant';
import { lastVisibleEvent } from './present';
import { moveFlights } from './travel';

/** The flights of each step. The strokes identify a layout, because scrolling copies its frame. */
const stills = new WeakMap<readonly Stroke[], Map<number, Flights>>();

/** Returns true if a message is in flight after the event `last`. */
export function drawDimmedFlights(
  target: Pick<Layers, 'lines' | 'marks'>,
  frame: Frame,
  last: number,
  instant?: Instant,
): boolean {
  if (!frame.whole || frame.scene.info.comparison !== undefined) return false;
  const layers = withMuting({ ...frame.layers, ...target }, frame.muting);
  const flights = instant === undefined ? stillFlights(frame, last) : movingFlights(frame, instant);
  for (const flight of flights.values()) {
    const { fate, send, end } = flight.line;
    const classes = [fate, fate === 'lost' ? '' : messageClass(frame.scene, send), frame.emphasis(end)];
    drawFlight(layers, flight, classes.filter((name) => name !== '').join(' '));
  }
  return flights.size > 0;
}

function stillFlights(frame: Frame, last: number): Flights {
  const known = stills.get(frame.strokes) ?? new Map<number, Flights>();
  stills.set(frame.strokes, known);
  if (!known.has(last)) {
    const flights = unplacedFlights(frame, last);
    const texts = frame.labelBounds.map(({ box }) => box);
    placeEnvelopes(frame, flights, { last, texts, flightsAt: (earlier) => stillFlights(frame, earlier) });
    known.set(last, flights);
  }
  return known.get(last)!;
}

function movingFlights(frame: Frame, instant: Instant): Flights {
  const flights = unplacedFlights(frame, instant.last);
  moveFlights(frame, flights, instant, stillFlights(frame, instant.from), stillFlights(frame, instant.to));
  return flights;
}

function unplacedFlights(frame: Frame, last: number): Flights {
  const { axis, base, lanes, strokes } = frame;
  // A message to the sender itself is an arc, which a straight flight would leave.
  const ends = strokes.filter(({ x1, x2 }) => x1 !== x2).map(({ to }) => to);
  const futureY = futureFrom(axis, lanes, lastVisibleEvent(axis, last)) - base;
  return flightsOf(frame, ends, { last, futureY }, Infinity);
}
