/**
 * Reader for Maelstrom messages, which have `src`, `dest` and `body`: a list of them, or the logs of the nodes.
 * Maelstrom drops messages after they are sent, so a `Sent` line is no evidence of an arrival.
 */
import type { Plain, PlainObject } from '../../trace/trace';
import type { Format } from '../format';
import { UNKNOWN_TYPE } from '../events/raw-event';
import type { RawEvent } from '../events/raw-event';
import { addRawEvents } from '../events/raw-events';
import type { ReadContext } from '../io/reader';
import { endsInObject } from '../io/cut-text';
import { truncatedText } from '../io/reader';
import { valuesIn } from '../io/sniff';
import { createLogReader, firstItems, logFiles, logLines } from '../logs/log-lines';
import type { LogSource } from '../logs/log-lines';
import { isJsonObject, jsonObjectsIn, plainOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import { calendarOfTimes } from '../io/log-calendar';
import { createMicrosecondParser } from '../io/timestamps';
import { maelstromLines, messageKey, messageOf } from './maelstrom-lines';
import type { MaelstromLine, Message } from './maelstrom-lines';

export const maelstrom: Format = {
  id: 'maelstrom',
  title: 'Messages of Maelstrom',
  extensions: ['log', 'jsonl', 'json'],
  read: (options) =>
    createLogReader('maelstrom', options, function* read(text, context) {
      const lines: MaelstromLine[] = [];
      for (const line of linesIn(text)) if (lines.push(line) % SLICE === 0) yield;
      if (!lines.some(hasMessage)) return context.error('there is no Maelstrom message in this log');
      const events = yield* toRawEvents(lines, context);
      if (endsInMessage(text)) context.hole(truncatedText('messages'));
      // All nodes run on one machine.
      yield* addRawEvents(events, context, { oneLine: 'whole', oneClock: true });
    }),
  detect: ({ text }) => (MARKER.test(text) && firstItems(linesIn(text), SAMPLE_LINES).some(hasMessage) ? 0.9 : 0),
  marker: /\bdest\b[^\n]{0,200}\bbody\b|Received \{\w+ \w+ \{/g,
};

const MARKER = /\bdest\b|\{\w+ \w+ \{/;
const DOCUMENT = /^\s*(?:\[\s*\{|\{\s*\n\s*")/;
const ENVELOPE_FIELDS: ReadonlySet<string> = new Set(['type', 'msg_id', 'in_reply_to', '__proto__']);
const SLICE = 2000;
const SAMPLE_LINES = 2000;
const MAX_LISTED_NODES = 5;

type MessageLine = MaelstromLine & { readonly message: Message };

function hasMessage(line: MaelstromLine): line is MessageLine {
  return typeof line.message === 'object';
}

function endsInMessage(text: string): boolean {
  return DOCUMENT.test(text) ? endsInObject(text, '[{', ']}') : endsInObject(text.slice(text.lastIndexOf('\n') + 1));
}

function linesIn(text: string): Iterable<MaelstromLine> {
  const values = DOCUMENT.test(text) ? jsonObjectsIn(valuesIn(text)) : [];
  if (values.length === 0) return maelstromLines(logLines(logFiles(text)));
  return values.map((value) => ({
    number: 0,
    source: undefined,
    time: undefined,
    text: '',
    message: messageOf(value),
  }));
}

/** What the log shows about the messages with one id. */
interface Exchange {
  sent: Message | undefined;
  /** True if several sends have this id. */
  isReused: boolean;
  isReceived: boolean;
  /** The event that a response names as its cause. */
  event: RawEvent | undefined;
}

function* toRawEvents(lines: readonly MaelstromLine[], context: ReadContext): Generator<void, RawEvent[]> {
  const messages = lines.filter(hasMessage);
  const { owners, writers } = findWriters(messages);
  // Times in whole seconds, as Go logs them, would put most of a run at one instant, so they are not used.
  const isTimed = messages.every(({ time }) => time !== undefined && /[.,]\d|\d{13}/.test(time));
  const calendar = calendarOfTimes(isTimed ? lines : [], ({ time }) => time);
  for (const note of calendar.notes) context.note(note);
  const parseTime = createMicrosecondParser(calendar);
  const exchanges = findExchanges(messages);
  const events: RawEvent[] = [];
  const silent = new Set<string>();
  for (let n = 0; n < lines.length; n++) {
    if (n % SLICE === SLICE - 1) yield;
    const { number, message, source, time, text } = lines[n]!;
    const t = isTimed ? parseTime(time) : undefined;
    if (message === 'malformed') {
      context.skip(number || { record: n + 1 }, 'this message is incomplete or lacks `src`, `dest` or `body`');
    } else if (message === undefined) {
      const node = owners.get(source);
      if (node === undefined) context.ignore('line', 'without a message');
      else events.push({ node, kind: 'note', detail: { text: text.trim() }, t });
    } else {
      addMessage(message, t);
      if (message.end === 'send' && !writers.has(message.dest)) silent.add(message.dest);
    }
  }
  if (silent.size > 0) {
    const names = [...silent].slice(0, MAX_LISTED_NODES).join(', ') + (silent.size > MAX_LISTED_NODES ? ', …' : '');
    context.note(
      `There is no log of ${names}. A message to a node without a log ends in “?” unless it has a response.`,
    );
  }
  return events;

  function addMessage(message: Message, t: number | undefined): void {
    const request = exchanges.get(messageKey(message.dest, message.src, message.body['in_reply_to']));
    // A response proves that its request arrived.
    if (request?.sent !== undefined && !request.isReceived) {
      const arrival = eventOf({ ...request.sent, end: 'deliver' }, request, t, undefined);
      request.event = t === undefined ? arrival : { ...arrival, detail: { ...arrival.detail, untimed: true } };
      request.isReceived = true;
      events.push(request.event);
    }
    const exchange = exchanges.get(message.key);
    const event = eventOf(message, exchange, t, request?.event);
    if (exchange !== undefined && (event.kind === 'deliver' || exchange.event === undefined)) exchange.event = event;
    events.push(event);
  }
}

function findExchanges(messages: readonly MessageLine[]): ReadonlyMap<string | undefined, Exchange> {
  const exchanges = new Map<string, Exchange>();
  for (const { message } of messages) {
    if (message.key === undefined) continue;
    let exchange = exchanges.get(message.key);
    if (exchange === undefined)
      exchanges.set(
        message.key,
        (exchange = { sent: undefined, isReused: false, isReceived: false, event: undefined }),
      );
    exchange.isReceived ||= message.end === 'deliver';
    if (message.end !== 'send') continue;
    exchange.isReused = exchange.sent !== undefined;
    exchange.sent = message;
  }
  return exchanges;
}

function eventOf(
  message: Message,
  exchange: Exchange | undefined,
  t: number | undefined,
  cause: RawEvent | undefined,
): RawEvent {
  const { src, dest, body, key, end, isAbbreviated } = message;
  const type = stringOf(body['type']) ?? UNKNOWN_TYPE;
  const isIdentified = exchange !== undefined && !exchange.isReused;
  const content = isIdentified || isAbbreviated ? undefined : canonicalJson(plainOf(body));
  if (end !== 'deliver') {
    const detail = { to: dest, type, body: payloadOf(body) };
    return { node: src, kind: 'send', detail, t, key, content, cause, impliesDelivery: end === undefined };
  }
  const impliedSend =
    isIdentified && exchange.sent !== undefined
      ? undefined
      : { node: src, detail: { to: dest, type, body: payloadOf(body) } };
  return { node: dest, kind: 'deliver', detail: { from: src, type }, t, key, content, cause, impliedSend };
}

function payloadOf(body: JsonObject): PlainObject {
  const payload: { [field: string]: Plain } = {};
  for (const field in body) if (!ENVELOPE_FIELDS.has(field)) payload[field] = plainOf(body[field], 1);
  return payload;
}

/** Serializes a value with sorted keys, because Maelstrom does not preserve their order. */
function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join()}]`;
  if (!isJsonObject(value)) return String(JSON.stringify(value));
  const keys = Object.keys(value).sort();
  return `{${keys.map((key) => `${key}:${canonicalJson(value[key])}`).join()}}`;
}

/** Returns the nodes that log messages, and the owner of each file or container that only one node writes to. */
function findWriters(messages: readonly MessageLine[]): {
  readonly writers: ReadonlySet<string>;
  readonly owners: ReadonlyMap<LogSource | undefined, string | undefined>;
} {
  const writers = new Set<string>();
  const owners = new Map<LogSource | undefined, string | undefined>();
  for (const { source, message } of messages) {
    if (message.end === undefined) continue;
    const writer = message.end === 'send' ? message.src : message.dest;
    writers.add(writer);
    owners.set(source, owners.has(source) && owners.get(source) !== writer ? undefined : writer);
  }
  return { writers, owners };
}
