/** Selects the messages of a sequence diagram, and converts each one to a line. */
import type { MessageRef } from '../../labels/arrow-text';
import { delayedDeliveries } from '../../labels/delays';
import { foldLabel } from '../../labels/fold-labels';
import { originGlyphOf } from '../../origin-glyphs';
import { liarOf } from '../../heads/roles';
import { detailIn } from '../../text-frame';
import type { TextFrame } from '../../text-frame';
import type { Scene } from '../../../scene/scene';
import { isFutureHidden } from '../../../scene/viewpoint';
import type { Fold } from '../../../structure/folds';
import { laneIndexOf } from '../../../structure/lane-list';
import { positionOf } from '../../../structure/positions';
import { isHidden } from '../../../structure/rows';
import { isDrawnByOwner } from '../../../structure/shared-lanes';
import { findResponses } from '../../../../trace/responses';
import { KIND } from '../../../../trace/trace';
import type { ClockText } from '../clocks';
import { NO_LANE } from '../order/constraints';
import type { Message, MessageLine, Peer } from './message-line';
import { withBrokerLines } from '../spans/broker-lines';
import { fateRemarks, nameOf } from './message-label';
import type { Transit } from './message-label';
import type { Arrow } from '../statements';

const responsesByRun = new WeakMap<Scene['columns'], Uint8Array>();

/** One end of a message. */

/** A delay is relative to the messages of the `whole` story, so that a label is the same at every step. */
export function messageLines(frame: TextFrame, whole: TextFrame, clockText?: ClockText): MessageLine[] {
  const { axis, scene } = frame;
  const delayed = delayedDeliveries(whole.scene, whole.events);
  const lines: MessageLine[] = [];
  for (const event of frame.events) {
    const fold = axis.foldOf?.(event);
    const refs = fold === undefined ? messageAt(frame, event) : firstRoundOf(scene, fold);
    for (const ref of refs) {
      const message: Message = {
        ...ref,
        event,
        fold,
        sender: peerOf(frame, senderOf(frame, ref)),
        receiver: peerOf(frame, receiverOf(frame, ref)),
        isDelayed: delayed.has(ref.end),
        sentAt: clockText?.(ref.send) ?? '',
      };
      if (isDrawn(frame, message)) lines.push(lineOf(frame, message, 'whole'));
    }
  }
  return scene.explanation === undefined ? lines : withBrokerLines(frame, scene.explanation, lines);
}

/** Returns the line of a message whose send has a note of its own. */
export function arrivalLine(frame: TextFrame, { message }: MessageLine): MessageLine {
  return { ...lineOf(frame, message, 'split'), events: [message.event] };
}

export function slopedLine(frame: TextFrame, { message }: MessageLine): MessageLine {
  return { ...lineOf(frame, message, 'sloped'), horizontalText: lineOf(frame, message, 'split').paragraphs[0]! };
}

/** Returns the message that is drawn at an event: at its end or, if that is not visible, at its send. */
function messageAt({ axis, scene: { columns } }: TextFrame, event: number): MessageRef[] {
  const kind = columns.kind[event];
  const partner = columns.partner[event]!;
  if (kind === KIND.deliver || kind === KIND.lose) return [{ send: partner, end: event }];
  if (kind !== KIND.send) return [];
  const hasVisibleEnd = partner >= 0 && !isHidden(axis.rows, partner);
  return hasVisibleEnd ? [] : [{ send: event, end: partner }];
}

function firstRoundOf({ columns }: Scene, { from, to, messages, rounds }: Fold): MessageRef[] {
  const round: MessageRef[] = [];
  for (let send = from; send < to && round.length < messages / rounds; send++)
    if (columns.kind[send] === KIND.send) round.push({ send, end: columns.partner[send]! });
  return round;
}

function senderOf(frame: TextFrame, { send, end }: MessageRef): string {
  if (send >= 0) return nodeIdOf(frame.scene, send);
  return String(detailIn(frame, end)?.['from'] ?? 'unknown');
}

function receiverOf(frame: TextFrame, { send, end }: MessageRef): string {
  if (frame.scene.columns.kind[end] === KIND.deliver) return nodeIdOf(frame.scene, end);
  return String(detailIn(frame, end < 0 ? send : end)?.['to']);
}

function nodeIdOf({ columns }: Scene, event: number): string {
  return columns.nodes[columns.node[event]!]!.id;
}

function peerOf({ lanes, scene }: TextFrame, id: string): Peer {
  const node = scene.columns.nodeIndex(id);
  return { id, lane: node < 0 ? NO_LANE : laneIndexOf(lanes, node) };
}

/** A shared lane has only the messages of its owner. */
function isDrawn({ lanes, scene }: TextFrame, { send, end, sender, receiver }: Message): boolean {
  if (sender.lane === NO_LANE && receiver.lane === NO_LANE) return false;
  return !isDrawnByOwner(lanes, scene.columns, send) && !isDrawnByOwner(lanes, scene.columns, end);
}

function lineOf(frame: TextFrame, message: Message, form: Transit['form']): MessageLine {
  const { axis, scene } = frame;
  const { event, fold, receiver, send, sender } = message;
  const name = nameOf(frame, message, form === 'split' || message.isDelayed);
  const labelWith = (remarks: readonly string[]): string =>
    [originGlyphOf(scene, event), name, hiddenPeerText(message), remarksText(scene, message, remarks)]
      .filter(Boolean)
      .join(' ');
  const remarks = endsInEnvelope(frame, message)
    ? []
    : fateRemarks(frame, message, { isDelayed: message.isDelayed, form });
  // The label of a slope is narrow, so its remarks have their own line.
  const slopeLabel = (): string[] => [
    `${originGlyphOf(scene, event)} ${name}`.trim(),
    remarksText(scene, message, remarks),
  ];
  const fate = fateOf(frame, message);
  const line = {
    name,
    message,
    at: positionOf(axis, event),
    events: eventsOf(message),
    paragraphs: form === 'sloped' ? slopeLabel().filter(Boolean) : [labelWith(remarks)],
  };
  if (sender.lane === NO_LANE) return { ...line, is: 'note', lane: receiver.lane };
  if (receiver.lane === NO_LANE) return { ...line, is: 'note', lane: sender.lane };
  return {
    ...line,
    is: 'arrow',
    from: sender.lane,
    to: receiver.lane,
    send,
    fate,
    ...(fate === 'lost' && { loss: { label: labelWith([]), hasReason: remarks.join() !== 'lost' } }),
    ...(form === 'sloped' && { isSloped: true }),
    isResponse: responsesOf(scene)[send] === 1,
    ...(fold !== undefined && { loop: foldLabel(scene, fold) }),
  };
}

function eventsOf({ event, fold, send }: Message): number[] {
  const hasOwnSend = fold === undefined && send >= 0 && send !== event;
  return hasOwnSend ? [event, send] : [event];
}

function hiddenPeerText({ sender, receiver }: Message): string {
  if (sender.lane === NO_LANE) return `← ${sender.id}`;
  if (receiver.lane === NO_LANE) return `→ ${receiver.id}`;
  return '';
}

function remarksText(scene: Scene, { send, sentAt }: Message, fate: readonly string[]): string {
  const remarks = [sentAt, liarOf(scene, send), ...fate].filter(Boolean);
  return remarks.length === 0 ? '' : `(${remarks.join(', ')})`;
}

/** The view draws an envelope for a message in flight. A remark would move the lanes apart until it arrives. */
function endsInEnvelope({ scene }: TextFrame, { end, receiver, sender }: Message): boolean {
  const joinsLanes = sender.lane !== receiver.lane && sender.lane !== NO_LANE && receiver.lane !== NO_LANE;
  return end < 0 && isFutureHidden(scene.seenBy) && joinsLanes;
}

function fateOf(frame: TextFrame, { end }: MessageRef): Arrow['fate'] {
  if (end < 0 || detailIn(frame, end)?.['reason'] === 'in-flight') return 'unknown';
  return frame.scene.columns.kind[end] === KIND.lose ? 'lost' : 'delivered';
}

function responsesOf({ columns }: Scene): Uint8Array {
  const isClient = (node: number): boolean => columns.nodes[node]!.role === 'client';
  const responses = responsesByRun.get(columns) ?? findResponses(columns, isClient);
  responsesByRun.set(columns, responses);
  return responses;
}
