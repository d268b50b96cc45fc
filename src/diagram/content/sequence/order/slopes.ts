/** Selects the messages that the view draws from their send to their arrival. */
import { KIND, triggerOf } from '../../../../trace/trace';
import type { TextFrame } from '../../text-frame';
import type { Message, MessageLine } from '../messages/message-line';
import type { Entry, RunFacts } from './constraints';
import { sortEntries } from './order';
import type { Row } from './order';

/** More slopes at one time cannot be told apart. Their messages stay horizontal, with their remarks. */
const MAX_CONCURRENT = 4;
/** A slope past more messages would be almost vertical, and would not fit on a screen. */
const MAX_PASSED = 16;

export interface SlopedRows {
  readonly rows: readonly Row[];
  readonly slopedSends: ReadonlySet<number>;
}

/**
 * A message slopes if it is delayed and a later message reaches its receiver first, or if the sort cannot put its ends in one row.
 * The messages that are delayed together with it slope too, if all of them fit.
 * A message of the `background` stays horizontal, because its slope would cross the rows that explain the result.
 */
export function sortWithSlopes(
  frame: TextFrame,
  entries: readonly Entry[],
  facts: RunFacts,
  background: ReadonlySet<number> | undefined,
): SlopedRows {
  const { kind, t } = frame.scene.columns;
  const deliveries = entries.flatMap(({ send, statement }) => {
    if (send?.role !== 'send' || statement.is !== 'arrow' || statement.from === statement.to) return [];
    const { message } = statement as MessageLine;
    return kind[message.event] === KIND.deliver ? message : [];
  });
  const isShort = ({ send }: Message, k: number): boolean => (deliveries[k - MAX_PASSED]?.end ?? -1) < send;
  const eligible = deliveries.filter((message, k) => isShort(message, k) && background?.has(message.end) !== true);
  const overtakes = (other: Message, { end, receiver, send, sender }: Message): boolean => {
    const isSentLater = other.sender.lane === sender.lane ? other.send > send : t[other.send]! > t[send]!;
    return isSentLater && other.end < end && other.receiver.lane === receiver.lane;
  };
  const isOvertaken = (message: Message): boolean =>
    message.isDelayed && deliveries.some((other) => overtakes(other, message));
  const overtaken = uncrowdedSends(eligible.filter(isOvertaken));
  const sorted = slopedRowsOf(frame, sortEntries(entries, { ...facts, splitSends: overtaken }), eligible);
  const sloped = eligible.filter(({ send }) => sorted.slopedSends.has(send));
  const companions = eligible.filter(
    (message) => !sorted.slopedSends.has(message.send) && sloped.some((other) => isDelayedWith(frame, message, other)),
  );
  if (companions.length === 0) return sorted;
  const splitSends = new Set([...overtaken, ...companions.map(({ send }) => send)]);
  const extended = slopedRowsOf(frame, sortEntries(entries, { ...facts, splitSends }), eligible);
  return [...sloped, ...companions].every(({ send }) => extended.slopedSends.has(send)) ? extended : sorted;
}

/** Whether a delayed message leaves or arrives together with another. Beside a slope, a horizontal arrow seems to be sent later. */
function isDelayedWith({ scene: { columns } }: TextFrame, message: Message, other: Message): boolean {
  const leavesTogether = triggerOf(columns, message.send) === triggerOf(columns, other.send);
  const arrivesTogether =
    message.receiver.lane === other.receiver.lane && columns.t[message.end] === columns.t[other.end];
  return message.isDelayed && (leavesTogether || arrivesTogether);
}

function slopedRowsOf(
  { scene: { columns } }: TextFrame,
  rows: readonly Row[],
  eligible: readonly Message[],
): SlopedRows {
  const split = new Set(rows.flatMap(({ entry, part }) => (part === 'send' ? entry.send!.place.event : [])));
  const sloped = eligible.filter(({ send }) => split.has(send));
  // If a handler keeps its note “sends …” for another message, that note already shows where its messages start.
  for (const { send } of sloped) split.delete(send);
  const noted = new Set([...split].map((send) => triggerOf(columns, send)));
  const needsSlope = (message: Message): boolean => !noted.has(triggerOf(columns, message.send));
  return { rows, slopedSends: uncrowdedSends(sloped.filter(needsSlope)) };
}

function uncrowdedSends(messages: readonly Message[]): Set<number> {
  const sends = new Set(messages.map(({ send }) => send));
  let inTransit: Message[] = [];
  for (const message of messages.toSorted((a, b) => a.send - b.send)) {
    inTransit = [...inTransit.filter(({ end }) => end > message.send), message];
    if (inTransit.length > MAX_CONCURRENT) for (const { send } of inTransit) sends.delete(send);
  }
  return sends;
}
