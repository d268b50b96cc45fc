/**
 * Finds the events of a short story whose labels are never omitted: faults, noted events, highlighted messages,
 * the event of the ring, and the operation that fits no order.
 */
import { KIND } from '../../trace/trace';
import type { Frame } from '../frame/frame';
import { markAt } from '../content/labels/calls';
import { isSendOrDelivery } from '../../trace/kinds';
import { ringedEvent } from '../content/result/ring-event';
import { writtenArrows } from './highlighted-events';

const FAULTS: ReadonlySet<number> = new Set([KIND.lose, KIND.crash, KIND.pause, KIND.partition, KIND['clock-set']]);

export function essentialEvents(frame: Frame, noted: ReadonlyMap<number, number>): ReadonlySet<number> {
  const { kind, partner } = frame.scene.columns;
  const ringed = ringedEvent(frame);
  const unplaced = frame.scene.placings?.unplaced ?? -1;
  const events = [
    ...frame.events.filter((event) => FAULTS.has(kind[event]!) || noted.has(event) || event === unplaced),
    ...writtenArrows(frame),
    // The ring of a violation is around the event that caused it.
    ...(kind[ringed] === KIND.violation ? markAt(frame, ringed) : ringed < 0 ? [] : [ringed]),
  ];
  // The label of an arrow belongs to the end of its message.
  return new Set(events.flatMap((event) => (isSendOrDelivery(kind[event]!) ? [event, partner[event]!] : event)));
}
