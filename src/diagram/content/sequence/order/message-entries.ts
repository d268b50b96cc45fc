/** Finds the points of each message, which the constraints refer to. */
import { detailIn } from '../../text-frame';
import type { TextFrame } from '../../text-frame';
import { hasTime, isTimed } from '../../../scene/scene';
import { isFutureHidden } from '../../../scene/viewpoint';
import { KIND } from '../../../../trace/trace';
import type { Message, MessageLine } from '../messages/message-line';
import { NO_LANE } from './constraints';
import type { Entry, Point } from './constraints';
import { isDuplicate } from '../messages/message-label';
import { placeOfEvent } from './places';
import type { Place } from './places';

/** `noted` has the deliveries to which the receiver responds with a note. */
export function messageEntry(frame: TextFrame, line: MessageLine, noted: ReadonlySet<number>): Entry {
  const { message } = line;
  // The messages of a loop share one place, so that they stay in the order of their sends.
  const isAtSend = message.fold === undefined && message.event === message.send;
  const place = placeOfEvent(frame, message.event, isAtSend ? 'send' : 'arrival');
  if (message.fold !== undefined) return { statement: line, place, point: { role: 'gap', place, lane: NO_LANE } };
  // A publish keeps its place among all actions of its sender, as a note does.
  if (message.isPublish === true)
    return { statement: line, place, point: { role: 'note', place, lane: message.sender.lane } };
  if (message.end < 0 && isFutureHidden(frame.scene.seenBy)) return inFlightEntry(frame, line);
  return { statement: line, place, point: arrivalOf(frame, message, place, noted), send: sendOf(frame, message) };
}

/** A message in flight stands below all that has happened, so that its arrival moves none of those rows. */
function inFlightEntry(frame: TextFrame, line: MessageLine): Entry {
  const present = placeOfEvent(frame, frame.to - 1, 'arrival');
  const place: Place = { ...present, event: frame.scene.columns.length + line.message.send };
  return { statement: line, place, send: sendOf(frame, line.message) };
}

function sendOf(frame: TextFrame, message: Message): Point | undefined {
  const { scene } = frame;
  const { event, send, sender } = message;
  // A recording may list a delivery before its send.
  if (send < 0 || send > event || sender.lane === NO_LANE) return undefined;
  const isEstimated = isTimed(scene) && !hasTime(scene, send);
  const role = isEstimated || isDuplicate(scene, message) ? 'resend' : 'send';
  return { role, place: placeOfEvent(frame, send, 'send'), lane: sender.lane };
}

/** A loss has a point only if its cause is drawn: a receiver that is down, or a partition. */
function arrivalOf(frame: TextFrame, message: Message, place: Place, noted: ReadonlySet<number>): Point | undefined {
  const { event, receiver, sender } = message;
  const kind = frame.scene.columns.kind[event];
  if (kind === KIND.deliver) {
    // A message to the same lane cannot stand above its own arrival.
    const hasNote = noted.has(event) && sender.lane !== receiver.lane;
    return { role: 'arrival', place, lane: receiver.lane, hasNote, isDelayed: message.isDelayed };
  }
  if (kind !== KIND.lose) return undefined;
  const reason = detailIn(frame, event)?.['reason'];
  if (reason === 'receiver-down') return { role: 'arrival', place, lane: receiver.lane };
  if (reason === 'partition') return { role: 'arrival', place, lane: NO_LANE };
  return undefined;
}
