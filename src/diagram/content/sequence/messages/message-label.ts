/** The label of a message. A horizontal arrow hides the time in transit, so remarks state what a slope would show. */
import { formatDuration } from '../../../../base/wording/duration';
import { arrowText } from '../../labels/arrow-text';
import type { MessageRef } from '../../labels/arrow-text';
import { latencyOf } from '../../labels/delays';
import { fateNames } from '../../fate';
import { rejectionOf } from '../../rejections';
import { isRepeatedIn } from '../../labels/repeats';
import { detailIn, limitedLabel } from '../../text-frame';
import type { TextFrame } from '../../text-frame';
import { payloadOf } from '../../tracks/figures';
import { vectorOn } from '../../clocks/vector-clocks';
import type { Scene } from '../../../scene/scene';
import { markText } from '../../../../trace/labels/mark-text';
import { KIND, kindOf, labelOf, triggerOf } from '../../../../trace/trace';

/** Max number of the sender's events that are searched for a remark. */
const MAX_SEARCHED = 200;
/** The reasons whose usual text does not say that the message is lost. */
const UNSTATED_LOSSES: readonly unknown[] = ['partition', 'receiver-down', 'queue-full'];

export interface Transit {
  readonly isDelayed: boolean;
  /** The send of a `split` message has a note of its own, above the arrow. */
  readonly form: 'whole' | 'split' | 'sloped';
}

/** Returns the label of the story's arrow, with its boxes as text. */
export function nameOf(frame: TextFrame, message: MessageRef, isLate = false): string {
  const { scene } = frame;
  const { send } = message;
  const { name, suffix } = arrowText(frame, message, isLate);
  if (send < 0) return name;
  if (vectorOn(frame, send) !== undefined) return scene.details.description(send)! + suffix;
  const text = limitedLabel(scene, name || labelOf(scene.columns, send)) + suffix;
  const payload = (payloadOf(scene, send) ?? []).map((box) => box.text).join(', ');
  if (payload === '' || isRepeatedIn(payload, [text])) return text;
  return `${text} [${payload}]`;
}

/** Returns the remarks on the transit and the end of a message. Some may be ''. */
export function fateRemarks(frame: TextFrame, message: MessageRef, transit: Transit): string[] {
  const { scene } = frame;
  const { send, end } = message;
  if (end < 0) return [scene.seenBy === undefined ? 'fate unknown' : 'sent'];
  const outcome = markText(kindOf(scene.columns, end), '', detailIn(frame, end));
  if (scene.columns.kind[end] === KIND.lose) return [lossRemark(detailIn(frame, end)?.['reason'], outcome)];
  if (send < 0) return [outcome];
  // The note of a rejection gives the reason.
  const isRejected = rejectionOf(scene, end) !== undefined;
  return [
    transit.isDelayed ? `delayed: ${formatDuration(latencyOf(scene, end))}` : '',
    syncRemark(frame, send),
    departureRemark(frame, message, transit),
    fateNames(scene, end),
    isRejected ? '' : outcome,
  ];
}

/** Whether the same send has an earlier end. */
export function isDuplicate({ columns }: Scene, { send, end }: MessageRef): boolean {
  return send >= 0 && end >= 0 && columns.partner[send] !== end;
}

function lossRemark(reason: unknown, outcome: string): string {
  // This arrow stands above the crash, where its sender is still up.
  if (reason === 'sender-down') return 'lost when the sender goes down';
  return UNSTATED_LOSSES.includes(reason) ? `lost: ${outcome}` : outcome;
}

/** Says when a message was sent, if its row suggests another time. */
function departureRemark(frame: TextFrame, message: MessageRef, { isDelayed, form }: Transit): string {
  if (form === 'sloped') return '';
  const isSplit = form === 'split';
  const mayBeBelowFault = isSplit || isDuplicate(frame.scene, message);
  const fault = mayBeBelowFault ? faultInTransit(frame.scene, message) : undefined;
  if (fault !== undefined) return `sent before the ${fault}`;
  if (isDelayed) return '';
  if (isSplit) return 'sent earlier';
  return crossesRival(frame, message) ? 'sent concurrently' : '';
}

/**
 * Says that a message waited for a disk sync, if the sender has changed its state or sent another message meanwhile.
 * The message stands below those rows, but its content is older.
 */
function syncRemark(frame: TextFrame, send: number): string {
  const { columns } = frame.scene;
  const { cause, eventsOf, kind, node, t } = columns;
  const timer = triggerOf(columns, send);
  const set = cause[timer]!;
  if (kind[timer] !== KIND.timer || set < 0) return '';
  const events = eventsOf(node[send]!);
  const last = events.before(send);
  let [hasSynced, hasChanged] = [false, false];
  for (let k = Math.max(events.before(set), last - MAX_SEARCHED); k < last; k++) {
    const event = events.at(k);
    if (event > timer) hasSynced ||= kind[event] === KIND.disk && detailIn(frame, event)?.['op'] === 'sync';
    else if (t[event]! > t[set]!) hasChanged ||= kind[event] === KIND.state || kind[event] === KIND.send;
  }
  return hasSynced && hasChanged ? `waited ${formatDuration(t[timer]! - t[set]!)} for the disk` : '';
}

/** Returns the fault of the sender between the send and the delivery. */
function faultInTransit({ columns }: Scene, { send, end }: MessageRef): 'crash' | 'pause' | undefined {
  const changes = columns.statusOf(columns.node[send]!);
  const next = changes.before(send);
  if (next >= changes.length || changes.at(next) > end) return undefined;
  const kind = kindOf(columns, changes.at(next));
  return kind === 'crash' || kind === 'pause' ? kind : undefined;
}

/** Whether the receiver's message of the same type, with other content, arrived first. It would look like the cause. */
function crossesRival(frame: TextFrame, message: MessageRef): boolean {
  const { eventsOf, kind, label, node, partner } = frame.scene.columns;
  const { send, end } = message;
  const events = eventsOf(node[send]!);
  const first = events.before(send);
  const last = Math.min(events.before(end), first + MAX_SEARCHED);
  for (let k = first; k < last; k++) {
    const other = events.at(k);
    if (kind[other] !== KIND.deliver || label[other] !== label[end]) continue;
    const rival = { send: partner[other]!, end: other };
    if (node[rival.send] === node[end] && nameOf(frame, rival) !== nameOf(frame, message)) return true;
  }
  return false;
}
