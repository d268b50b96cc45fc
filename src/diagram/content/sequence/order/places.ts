/** The order in which the things that a sequence diagram shows happened in the run. */
import type { TextFrame } from '../../text-frame';
import { START, eventsAt, positionOf } from '../../../structure/positions';
import type { Position } from '../../../structure/positions';
import { KIND, triggerOf } from '../../../../trace/trace';
import { movedEventsOf } from '../messages/call-order';
import { followsModel } from '../../../../trace/origin';

/** The order of the statements that belong to one event. A note is outside the bars that end or start at it. */
const PHASE = {
  wait: 0,
  arrival: 1,
  open: 2,
  deactivate: 3,
  note: 4,
  activate: 5,
  close: 6,
  send: 7,
  point: 8,
} as const;
export type Phase = keyof typeof PHASE;

/** The `event` of a place that precedes all events of its position. */
export const NO_EVENT = -1;

export interface Place {
  readonly at: Position;
  readonly event: number;
  readonly phase: Phase;
  /** Replaces `event` in the order, if the event is drawn earlier than it was recorded. */
  readonly rank?: number;
}

export function byPlace(a: Place, b: Place): number {
  return a.at - b.at || (a.rank ?? a.event) - (b.rank ?? b.event) || PHASE[a.phase] - PHASE[b.phase];
}

export function placeOfEvent(frame: TextFrame, event: number, phase: Phase): Place {
  return movedPlace(frame, event, phase) ?? { at: positionOf(frame.axis, event), event, phase };
}

function movedPlace(
  { axis, scene: { columns, explanation } }: TextFrame,
  event: number,
  phase: Phase,
): Place | undefined {
  const moved = explanation && movedEventsOf(columns, explanation).get(event);
  return moved && { at: positionOf(axis, moved.before), event, phase, rank: moved.rank };
}

/** Returns the last drawn delivery of a node at a position that does not follow `event`, or `NO_EVENT`. */
export function deliveryBefore({ axis, scene }: TextFrame, node: number, at: Position, event: number): number {
  const isDelivery = (each: number): boolean => each <= event && scene.columns.kind[each] === KIND.deliver;
  return eventsAt(axis, node, at).findLast(isDelivery) ?? NO_EVENT;
}

/**
 * Returns the place of an effect of a handler, such as a new state. It follows the message that the handler receives,
 * and precedes those that it sends, because a trace records the state only when the handler returns.
 */
export function placeOfEffect(frame: TextFrame, node: number, at: Position, event: number, phase: Phase): Place {
  const isAtPosition = event !== NO_EVENT && at !== START && positionOf(frame.axis, event) === at;
  if (!isAtPosition) return { at, event: NO_EVENT, phase };
  const trigger = triggerOf(frame.scene.columns, event);
  return (
    movedPlace(frame, event, phase) ?? { at, event: Math.max(trigger, deliveryBefore(frame, node, at, event)), phase }
  );
}

/** Returns undefined for a recording, whose equal timestamps do not prove that two events are simultaneous. */
export function timeOfPlace({ scene: { columns, info } }: TextFrame, { at, event }: Place): number | undefined {
  if (!followsModel(info.header)) return undefined;
  return at === START ? -Infinity : columns.t[event];
}
