/**
 * Derives messages from a structured log. A message is drawn only if the log indicates its direction. Other lines with
 * the same request id are marked as related, without an arrow.
 */
import { memoize } from '../../base/structures/memoize';
import { UNKNOWN_TYPE } from '../events/raw-event';
import type { RawEvent } from '../events/raw-event';
import type { FieldLine, WriterFields } from './fields';
import { LOSS, deniesMessage, isChangeOfState, parsePhrases } from './message-patterns';
import type { ParsedText, Phrase } from './message-patterns';
import { createNodeNames } from './node-names';
import type { NodeNames } from './node-names';
import { createSharing } from './sharing';

export interface FieldEvent extends RawEvent {
  readonly record: FieldLine['record'];
}

interface Writer {
  readonly node: string;
  readonly address: string;
}

/** A message end without its time and record. */
type End = Pick<RawEvent, 'node' | 'address' | 'kind' | 'detail' | 'content' | 'key' | 'impliesDelivery'>;

const REQUEST_RECEIVED = /\bincoming\b|\breceived?\b|\brequest started\b|\bstarted\b.*\brequest\b/i;
const RESPONSE_SENT =
  /\brequest (?:completed|finished|done)\b|\bresponse sent\b|\brepl(?:y|ied)\b|\bcompleted\b|\bfinished\b/i;
const DEFAULT_WRITER: Writer = { node: 'log', address: 'log' };
const NO_BODY = {};
const SLICE = 2000;

/**
 * Converts log lines to events. `timeOf` returns a line's time in microseconds. The list is emptied, so that a large
 * log is not held in memory twice.
 */
export function* fieldEvents(
  lines: (FieldLine | undefined)[],
  timeOf: (line: FieldLine) => number | undefined,
): Generator<void, FieldEvent[]> {
  const names = createNodeNames();
  const writerOf = resolveWriters(lines as FieldLine[], names);
  const events: FieldEvent[] = [];
  const shareDetail = createSharing<End['detail']>();
  /** The latest event of each request that is not the end of an explicit message. */
  const latest = new Map<string, { readonly at: number; readonly writer: Writer; readonly text: string }>();
  /** The inferred sends of lines that are also an inferred delivery, by the index of that delivery. */
  const forwards = new Map<number, FieldEvent>();
  for (const [n, line] of (lines as FieldLine[]).entries()) {
    lines[n] = undefined;
    if (n % SLICE === SLICE - 1) yield;
    const { text = UNKNOWN_TYPE, request, record } = line;
    const known = writerOf(line.writer);
    const t = timeOf(line);
    const ends = explicitEnds(line, known, names);
    for (const end of ends) {
      const { to, from, type } = end.detail;
      events.push(eventOf(end, t, record, shareDetail(`${to}\n${from}\n${type}`, end.detail)));
    }
    if (ends.length > 0) continue;
    const writer = known ?? DEFAULT_WRITER;
    const previous = request === undefined ? undefined : latest.get(request);
    if (request !== undefined) latest.set(request, { at: events.length, writer, text });
    if (previous === undefined || !isHandover(previous, { writer, text }) || line.hasFailed) {
      const detail = request === undefined ? { text } : { text, same: request };
      events.push(eventOf({ node: writer.node, kind: 'note', detail }, t, record));
      continue;
    }
    const [key, type, from] = [String(n), previous.text, previous.writer.node];
    const sent = shareDetail(`${writer.node}\n\n${type}`, { to: writer.node, type, body: NO_BODY });
    const send = eventOf({ node: from, kind: 'send', detail: sent, key }, events[previous.at]!.t, undefined);
    if (events[previous.at]!.kind === 'note') events[previous.at] = send;
    else forwards.set(previous.at, send);
    const received = shareDetail(`\n${from}\n${type}`, { from, type });
    events.push(eventOf({ node: writer.node, kind: 'deliver', detail: received, key }, t, record));
  }
  latest.clear();
  return forwards.size === 0
    ? events
    : events.flatMap((event, n) => (forwards.has(n) ? [event, forwards.get(n)!] : event));
}

/** Builds every event with the same fields in the same order, which keeps a million of them compact. */
function eventOf(end: End, t: number | undefined, record: FieldLine['record'], detail = end.detail): FieldEvent {
  const { node, address, kind, content, key, impliesDelivery } = end;
  return { node, address, kind, detail, content, key, impliesDelivery, t, record };
}

/** Returns the name of a line's writer without regard to the other lines. */
export function mainName({ source, names, weakNames }: WriterFields): string | undefined {
  return names[0] ?? source?.name ?? weakNames[0];
}

/** Finds the writers. Of several names in a line, the writer is the one that other lines send to or receive from. */
function resolveWriters(lines: readonly FieldLine[], names: NodeNames): (fields: WriterFields) => Writer | undefined {
  const all = new Set<WriterFields>();
  for (const { writer, from, to, peer, direction, text } of lines) {
    all.add(writer);
    if (from !== undefined) names.addPeer(from, direction === 'deliver');
    if (to !== undefined) names.addPeer(to);
    if (peer !== undefined) names.addPeer(peer, direction === 'deliver');
    if ((from ?? to ?? peer) !== undefined || text === undefined) continue;
    for (const phrase of parsePhrases(text)?.phrases ?? []) names.addPeer(phrase.peer);
  }
  const nameOf = memoize(
    ({ source, names: strong, weakNames }: WriterFields) =>
      strong.find(names.isPeer) ??
      (source && names.peerIn(source)) ??
      weakNames.find(names.isPeer) ??
      strong[0] ??
      (source && names.nameOf(source)) ??
      weakNames[0],
  );
  for (const fields of all) if (nameOf(fields) !== undefined) names.addWriter(nameOf(fields)!, fields.instance);
  return memoize((fields: WriterFields) => {
    const name = nameOf(fields);
    return name === undefined
      ? undefined
      : { address: names.addressOf(name), node: names.laneOf(name, fields.instance) };
  });
}

/** Returns the sends and deliveries that a line describes on its own. */
function explicitEnds(line: FieldLine, writer: Writer | undefined, names: NodeNames): readonly End[] {
  const { direction, text, hasFailed } = line;
  const content = line.id ?? line.request;
  const self = writer?.address;
  const addressOf = (name: string | undefined): string | undefined => name && names.addressOf(name);
  const end = (kind: End['kind'], address: string, other: string, type = UNKNOWN_TYPE): End => ({
    node: address === self ? writer!.node : address,
    address,
    kind,
    detail: kind === 'send' ? { to: other, type, body: NO_BODY } : { from: other, type },
    content,
  });
  const partyOf = (name: string | undefined, role: End['kind']): string | undefined => {
    const peerRole = role === 'send' ? 'deliver' : 'send';
    return (
      addressOf(name ?? (direction === peerRole ? line.peer : undefined)) ?? (direction === role ? self : undefined)
    );
  };
  const [from, to] = [partyOf(line.from, 'send'), partyOf(line.to, 'deliver')];
  if (from === undefined || to === undefined) {
    // The text counts only if the peer also writes to this log: an email to a customer is not a message between nodes.
    const phrases = self === undefined || text === undefined || hasFailed ? [] : phrasesOf(text, line);
    return phrases
      .filter((phrase) => names.isWriter(phrase.peer) && (phrase.self === undefined || addressOf(phrase.self) === self))
      .map(({ kind, peer, type, id }) => ({
        ...end(kind, self!, names.addressOf(peer), type),
        content: id ?? line.id,
      }));
  }
  if (text !== undefined && deniesMessage(text)) return [];
  // A failed send may still arrive, but only an id can show that.
  if (direction === 'send') return hasFailed && content === undefined ? [] : [end('send', from, to, line.type)];
  if (direction === 'deliver') return hasFailed ? [] : [end('deliver', to, from, line.type)];
  if (from === to || isChangeOfState(from, to)) return [];
  const isLost = hasFailed || (text !== undefined && LOSS.test(text));
  if (self === to) return isLost ? [] : [end('deliver', to, from, line.type)];
  // A line about two other parties may mean anything, such as a transfer between two accounts.
  if (self !== undefined && self !== from && !(names.isWriter(from) && names.isWriter(to))) return [];
  return [{ ...end('send', from, to, line.type), impliesDelivery: !isLost }];
}

/** Parses a text whose peer may be in a field of its own: `msg="sent Ping" to=n2`. */
function phrasesOf(text: string, { from, to, peer }: FieldLine): readonly Phrase[] {
  const completed = (preposition: string, name: string | undefined): ParsedText | undefined =>
    name === undefined ? undefined : parsePhrases(`${text} ${preposition} ${name}`);
  return (parsePhrases(text) ?? completed('to', to ?? peer) ?? completed('from', from ?? peer))?.phrases ?? [];
}

interface RequestLine {
  readonly writer: Writer;
  readonly text: string;
}

/** True if two consecutive lines of one request indicate a message from the first writer to the second. */
function isHandover(first: RequestLine, second: RequestLine): boolean {
  if (first.writer.node === second.writer.node || [first, second].some(({ text }) => isFailure(text))) return false;
  return (
    isNamedIn(first.text, second.writer.address) ||
    isNamedIn(second.text, first.writer.address) ||
    REQUEST_RECEIVED.test(second.text) ||
    RESPONSE_SENT.test(first.text)
  );
}

/** True if the text reports an error that the caller produced itself, so that it is no evidence of a response. */
function isFailure(text: string): boolean {
  return (
    deniesMessage(text) ||
    /\btime[d ]*out|deadline|refused|\breset\b|unreachable|\b(?:no|not) (?:respon|repl|answer)/i.test(text)
  );
}

function isNamedIn(text: string, node: string): boolean {
  return new RegExp(`(?:^|[^\\w-])${node.replace(/[^\w]/g, '\\$&')}(?:$|[^\\w-])`, 'i').test(text);
}
