/** Gives each edge of a period its own row in the view, so that its block extends from its true start to its true end. */
import { laneIndexOf } from '../../../structure/lane-list';
import { eventsAt, positionOf } from '../../../structure/positions';
import { KIND } from '../../../../trace/trace';
import type { WholePeriod } from '../../periods';
import type { StripRange } from '../../range';
import type { TextFrame } from '../../text-frame';
import { EXPIRY_LABEL } from '../../tracks/lease';
import { expiresIn, isFault, isLeaseOfRole, periodParagraphs } from '../notes/period-facts';
import type { BlockEdgeSign } from '../rows';
import type { Note } from '../statements';
import type { Entry } from './constraints';
import { deliveryBefore, placeOfEffect, timeOfPlace } from './places';
import type { Place } from './places';

/** As in the space-time diagram, a timer has a block only on a free lane. The timers of a lane must be its last periods. */
export function blockPeriods(periods: readonly WholePeriod[]): Set<WholePeriod> {
  const blocks: WholePeriod[] = [];
  for (const each of periods) {
    const overlaps = ({ node, from, to }: WholePeriod): boolean =>
      node === each.node && from < each.to && to > each.from;
    const isCovered = each.period.kind === 'timer' ? blocks.some(overlaps) : isLeaseOfRole(each, periods);
    if (!isCovered) blocks.push(each);
  }
  return new Set(blocks);
}

/** Of the edges at one place, the ends are first. An expiry has a row even if its lease has no block. */
export function blockEdges(
  frame: TextFrame,
  range: StripRange,
  periods: readonly WholePeriod[],
  blocks: ReadonlySet<WholePeriod>,
): Entry<Note>[] {
  const expiries = periods
    .filter((each) => expiresIn(range, each))
    .sort((a, b) => a.period.untilUs! - b.period.untilUs!)
    .map((each) => expiryEntry(frame, each, blocks.has(each)));
  const ended = [...blocks].filter((each) => each.to <= range.last && !expiresIn(range, each));
  // The most important period starts last, so that it is the innermost block.
  const starts = [...blocks].toReversed().map((each) => edgeEntry(frame, each, 'start'));
  return [...expiries, ...ended.map((each) => edgeEntry(frame, untilSuccessor(each, periods), 'end')), ...starts];
}

/** The periods within one mark have no blocks. A gap in their place would suggest that a node has stopped waiting. */
function untilSuccessor(whole: WholePeriod, periods: readonly WholePeriod[]): WholePeriod {
  const { node, period, to } = whole;
  if (period.kind !== 'waits' || !Number.isInteger(to)) return whole;
  const next = periods.find((other) => other.node === node && other.period.kind === 'waits' && other.from === to);
  return next === undefined ? whole : { ...whole, period: { ...period, to: next.period.from } };
}

/** A timer is named at its end, because a hidden future must not reveal that it will fire. */
function edgeEntry(frame: TextFrame, whole: WholePeriod, side: BlockEdgeSign['side']): Entry<Note> {
  const { node, period } = whole;
  const [at, event] = side === 'start' ? [whole.from, period.from] : [whole.to, period.to];
  const followsNote = side === 'start' && !isFault(period) && at >= 0;
  const place = placeOfEffect(frame, node, at, event, followsNote ? 'activate' : 'open');
  const hasName = (period.kind === 'timer') === (side === 'end');
  const lane = laneIndexOf(frame.lanes, node);
  const handled = handledEvents(frame, node, place);
  const own = handled.filter((each) => each === event);
  const statement: Note = {
    is: 'note',
    lane,
    at,
    events: hasName && !isFault(period) ? [...new Set([...own, ...handled])] : own,
    valueEvent: hasName && side === 'start' && !isFault(period) ? event : undefined,
    sources: hasName ? [event] : [],
    us: timeOfPlace(frame, place),
    paragraphs: hasName ? periodParagraphs(frame, whole) : [],
    sign: signOf(whole, side, event, place.event),
  };
  const role = period.kind === 'down' || period.kind === 'paused' ? 'fault' : 'note';
  return { statement, place, point: { role, place, lane } };
}

/** Returns the visible events of a mark from a place to the next delivery, without the outgoing messages. */
function handledEvents(frame: TextFrame, node: number, { at, event }: Place): number[] {
  const { kind } = frame.scene.columns;
  return eventsAt(frame.axis, node, at)
    .filter((each) => each >= event && deliveryBefore(frame, node, at, each) <= event)
    .filter((each) => kind[each] !== KIND.send && kind[each] !== KIND.lose);
}

/** An expiry is no event. It directly precedes the first event at or after its time. */
function expiryEntry(frame: TextFrame, whole: WholePeriod, hasBlock: boolean): Entry<Note> {
  const { to: next, untilUs } = whole.period;
  const nextAt = positionOf(frame.axis, next);
  const isBetweenRows = frame.scene.columns.t[next]! > untilUs!;
  const place: Place = { at: isBetweenRows ? Math.ceil(nextAt) - 0.5 : nextAt, event: next, phase: 'wait' };
  const lane = laneIndexOf(frame.lanes, whole.node);
  const statement: Note = {
    is: 'note',
    lane,
    at: whole.to,
    events: [],
    us: untilUs,
    paragraphs: [EXPIRY_LABEL],
    sign: hasBlock ? signOf(whole, 'end', next, -1) : undefined,
  };
  return { statement, place, point: { role: 'note', place, lane } };
}

function signOf({ period }: WholePeriod, side: BlockEdgeSign['side'], event: number, trigger: number): Note['sign'] {
  const { from, isMinor = false, kind, lines } = period;
  return { is: 'edge', id: `${kind} ${from}`, side, kind, isMinor, name: lines[0] ?? '', event, trigger };
}
