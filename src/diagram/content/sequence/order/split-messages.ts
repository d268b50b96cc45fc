/**
 * Converts sorted rows to statements. The send of a split message becomes the start of a slope, or else a note:
 * “sends Put to a and b”.
 */
import { addTo } from '../../../../base/structures/collections';
import { originGlyphOf } from '../../origin-glyphs';
import type { TextFrame } from '../../text-frame';
import { nodesAt } from '../../../structure/lane-list';
import { positionOf } from '../../../structure/positions';
import { listText } from '../../../../trace/labels/wording';
import { triggerOf } from '../../../../trace/trace';
import { arrivalLine, slopedLine } from '../messages/arrows';
import type { Message, MessageLine } from '../messages/message-line';
import { NO_LANE } from './constraints';
import type { Entry } from './constraints';
import { nameOf } from '../messages/message-label';
import type { Row } from './order';
import type { Note, Statement } from '../statements';

/** A row that shows the send of a message. */
interface SendRow extends Row {
  readonly entry: Entry<MessageLine>;
}

export function statementsOf(frame: TextFrame, rows: readonly Row[], slopedSends?: ReadonlySet<number>): Statement[] {
  const isSloped = ({ entry: { send }, part }: Row): boolean =>
    part !== 'whole' && send?.role === 'send' && slopedSends?.has(send.place.event) === true;
  const sendsByHandler = new Map<string, SendRow[]>();
  for (const row of rows) if (isSendRow(row)) addTo(sendsByHandler, handlerKey(frame, row.entry.statement), row);
  const notes = new Map<Row, Note>();
  for (const sends of sendsByHandler.values()) {
    const splitNames = new Set(
      sends.flatMap((row) => (row.part === 'send' && !isSloped(row) ? row.entry.statement.name : [])),
    );
    // A note names all receivers of a broadcast, so it also stands above the arrows that are not split.
    const named = sends.filter(({ entry }) => splitNames.has(entry.statement.name));
    if (named.length > 0) notes.set(named[0]!, sendNote(frame, named));
  }
  return rows.flatMap((row): Statement[] => {
    const { entry, part } = row;
    const line = entry.statement as MessageLine;
    if (part === 'arrival') return [isSloped(row) ? slopedLine(frame, line) : arrivalLine(frame, line)];
    const departure = isSloped(row) ? departureNote(frame, line) : undefined;
    return [notes.get(row), part === 'whole' ? entry.statement : departure].filter((each) => each !== undefined);
  });
}

function departureNote(frame: TextFrame, { message }: MessageLine): Note {
  const { axis, scene } = frame;
  const { send, sender } = message;
  return {
    is: 'note',
    isSend: true,
    lane: sender.lane,
    at: positionOf(axis, send),
    us: scene.columns.t[send],
    events: [send],
    paragraphs: [],
    horizontalText: broadcastText(frame, sentName(frame, message), [message]),
    sign: { is: 'departure', event: send },
  };
}

function isSendRow(row: Row): row is SendRow {
  return row.entry.send?.role === 'send' && row.part !== 'arrival';
}

/** A long handler has several rows, and a note may lie between their sends. */
function handlerKey({ axis, scene }: TextFrame, { message }: MessageLine): string {
  return `${triggerOf(scene.columns, message.send)} ${positionOf(axis, message.send)}`;
}

/** The sends of one handler share a note, and those of a broadcast share a paragraph. */
function sendNote(frame: TextFrame, rows: readonly SendRow[]): Note {
  const sends = rows.map(({ entry }) => entry.statement);
  const split = rows.flatMap(({ entry, part }) => (part === 'send' ? entry.statement : []));
  const broadcasts = new Map<string, Message[]>();
  for (const { message } of sends) addTo(broadcasts, sentName(frame, message), message);
  const { send, sender } = sends[0]!.message;
  return {
    is: 'note',
    isSend: true,
    lane: sender.lane,
    at: positionOf(frame.axis, send),
    events: split.map(({ message }) => message.send),
    paragraphs: [...broadcasts].map(([name, messages]) => broadcastText(frame, name, messages)),
  };
}

/** A response of user code names its call. The quotes separate its result from the receiver. */
function sentName(frame: TextFrame, message: Message): string {
  const name = nameOf(frame, message, true);
  return name === nameOf(frame, message) ? name : `“${name}”`;
}

function broadcastText(frame: TextFrame, name: string, messages: readonly Message[]): string {
  const inLaneOrder = messages.toSorted((a, b) => a.receiver.lane - b.receiver.lane);
  const receivers = new Set(inLaneOrder.flatMap((message) => receiversOf(frame, message)));
  const glyph = originGlyphOf(frame.scene, messages[0]!.send);
  return `${glyph} sends ${name} to ${listText([...receivers])}`.trim();
}

/** An arrow to a shared lane stands for a message to each of its nodes. */
function receiversOf({ lanes, scene }: TextFrame, { receiver }: Message): string[] {
  if (receiver.lane === NO_LANE) return [receiver.id];
  return nodesAt(lanes, receiver.lane).map((node) => scene.columns.nodes[node]!.id);
}
