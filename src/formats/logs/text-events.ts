/** Converts the lines of a text log to events: messages, and notes on the lane of the node that wrote them. */
import { memoize } from '../../base/structures/memoize';
import { UNKNOWN_TYPE } from '../events/raw-event';
import type { RawEvent } from '../events/raw-event';
import type { Reporter } from '../io/accounting';
import { splitLoggerPrefix } from '../io/line-prefix';
import type { LoggerPrefix } from '../io/line-prefix';
import { calendarOfTimes } from '../io/log-calendar';
import { createMicrosecondParser } from '../io/timestamps';
import { isComposeStatus } from './log-lines';
import type { LogLine, LogSource } from './log-lines';
import { parsePhrases } from './message-patterns';
import type { Phrase } from './message-patterns';
import { createNodeNames } from './node-names';
import type { NodeNames } from './node-names';
import { findWriters, namesIn } from './writers';
import type { Signature } from './writers';

export interface TextEvents {
  readonly events: readonly RawEvent[];
  /** Number of lines with a message but without a writer. */
  readonly anonymous: number;
  /** True if some message has a peer that also writes to the log. */
  readonly hasKnownPeer: boolean;
  /** Sentences on what was guessed about the dates. */
  readonly dateNotes: readonly string[];
}

interface ParsedLine {
  readonly number: number;
  readonly source: LogSource | undefined;
  readonly time: string | undefined;
  readonly tags: readonly string[];
  /** The text after the logger prefix. */
  readonly text: string;
  readonly phrases: readonly Phrase[] | undefined;
  /** The index of the line's signature, or -1 if it has no message. */
  readonly signature: number;
}

const SLICE = 2000;
const NO_BODY = {};
/** A word or a program name before the time: `n1 10:00:00`, `raft2026/03/02 09:00:00`. */
const BEFORE_TIME = /^(?:(\S{1,40}?):? +|\D{1,12}?)(?=\[?(?:\d{4}[-/]\d\d[-/]|\d\d[-/.]\d\d[-/.]\d\d |\d\d:\d\d:\d\d))/;
/** Milliseconds since the start, as the loggers of many courses print them. */
const ELAPSED = /^\[?(\d{5,9})\]?\s+/;
const CONTINUATION = /^(?:\s|Traceback |Caused by:|goroutine \d|[\w.]+(?:Error|Exception)\b)/;

export function* textEvents(lines: Iterable<LogLine>, accounting: Reporter): Generator<void, TextEvents> {
  const names = createNodeNames();
  const { parsed, signatures } = yield* parseLines(lines, names);
  const writers = findWriters(signatures, names);
  /** The writer of each source, or null if several nodes write to it. */
  const owners = new Map<LogSource, string | null>();
  for (const [n, { source }] of signatures.entries()) {
    const writer = writers[n];
    if (writer === undefined) continue;
    names.addWriter(writer, instanceOf(signatures[n]!.self === undefined ? source : undefined));
    if (source !== undefined) owners.set(source, owners.has(source) && owners.get(source) !== writer ? null : writer);
  }
  const calendar = calendarOfTimes(
    parsed,
    ({ time }) => time,
    ({ source }) => source,
  );
  const parseTime = createMicrosecondParser(calendar);
  const events: RawEvent[] = [];
  let anonymous = 0;
  for (const [n, line] of parsed.entries()) {
    if (n % SLICE === SLICE - 1) yield;
    const { number, source, phrases, text } = line;
    const t = parseTime(line.time);
    if (phrases !== undefined) {
      const writer = writers[line.signature];
      if (writer === undefined) {
        anonymous++;
        accounting.skip(number, 'this line has a message, but does not name the node that wrote it');
        continue;
      }
      const address = names.addressOf(writer);
      const node = names.laneOf(writer, instanceOf(phrases[0]!.self === undefined ? source : undefined));
      for (const phrase of phrases) events.push(messageEvent(phrase, node, address, t, names));
      continue;
    }
    const owner = source === undefined ? null : (owners.get(source) ?? names.peerIn(source) ?? owners.get(source));
    // A file is a node even if it logs no message. A container may be a database or a proxy.
    const writer =
      owner === null ? noteWriter(line, names) : (owner ?? (source!.isContainer ? undefined : source!.name));
    if (writer !== undefined) {
      const node = names.laneOf(writer, instanceOf(source));
      events.push({ node, kind: 'note', detail: { text: withoutName(text, writer) }, t });
    } else if (owner === undefined) accounting.ignore('line', `of ${source!.name}, which logs no message,`);
    else if (isComposeStatus(text)) accounting.ignore('status line', 'of Compose');
    else if (CONTINUATION.test(text)) accounting.ignore('continuation line', 'of a multi-line record');
    else accounting.skip(number, 'this line has no message and names no node');
  }
  const hasKnownPeer = signatures.some(({ peer }, n) => writers[n] !== undefined && names.isWriter(peer));
  return { events, anonymous, hasKnownPeer, dateNotes: calendar.notes };
}

function* parseLines(
  lines: Iterable<LogLine>,
  names: NodeNames,
): Generator<void, { parsed: ParsedLine[]; signatures: Signature[] }> {
  const parsed: ParsedLine[] = [];
  const signatures: Signature[] = [];
  const signatureIndexes = new Map<string, number>();
  const sharedTags = memoize((joined: string) => joined.split('\n'));
  for (const { number, source, time: runtimeTime, text: line } of lines) {
    const { time: ownTime, tags: ownTags, rest: text } = splitPrefix(line);
    const tags = ownTags.length === 0 ? ownTags : sharedTags(ownTags.join('\n'));
    // The runtime's time is on every line of a container, and has a date and a zone.
    const time = runtimeTime ?? ownTime;
    const { phrases, head = '' } = parsePhrases(text) ?? {};
    let signature = -1;
    if (phrases !== undefined) {
      const { self, peer } = phrases[0]!;
      const key = `${source?.name}\n${tags.join('\n')}\n${head}\n${self}\n${peer}`;
      signature = signatureIndexes.get(key) ?? signatures.push({ source, tags, head, self, peer }) - 1;
      signatureIndexes.set(key, signature);
    }
    for (const { peer, kind } of phrases ?? []) names.addPeer(peer, kind === 'deliver');
    if (parsed.push({ number, source, time, tags, text, phrases, signature }) % SLICE === 0) yield;
  }
  return { parsed, signatures };
}

function splitPrefix(line: string): LoggerPrefix {
  const prefix = splitLoggerPrefix(line);
  if (prefix.time !== undefined) return prefix;
  const [trimmed, isIndented] = [prefix.rest.trimStart(), /^\s/.test(prefix.rest)];
  const elapsed = ELAPSED.exec(trimmed);
  const before = elapsed ?? BEFORE_TIME.exec(trimmed);
  if (before === null && !isIndented) return prefix;
  const { time, tags, rest } = splitLoggerPrefix(trimmed.slice(before?.[0].length));
  if (elapsed !== null) return { time: `${elapsed[1]}000000`, tags: [...prefix.tags, ...tags], rest };
  if (time === undefined) return prefix;
  return { time, tags: [...prefix.tags, ...(before?.[1] === undefined ? [] : [before[1]]), ...tags], rest };
}

function instanceOf(source: LogSource | undefined): string | undefined {
  return source?.isContainer === true ? source.name : undefined;
}

function messageEvent(
  phrase: Phrase,
  node: string,
  address: string,
  t: number | undefined,
  names: NodeNames,
): RawEvent {
  const { kind, id: content, impliesDelivery } = phrase;
  const peer = names.addressOf(phrase.peer);
  // In “n2 received from n1”, the word before the verb is the writer and not a type.
  const type = phrase.type.replace(/:$/, '') === address ? UNKNOWN_TYPE : phrase.type;
  const detail = kind === 'send' ? { to: peer, type, body: NO_BODY } : { from: peer, type };
  return { node, address, kind, detail, t, content, impliesDelivery };
}

/** Returns the first writer that a line without a message names. A number counts only as a tag or the first word. */
function noteWriter({ tags, text }: ParsedLine, names: NodeNames): string | undefined {
  const [first, ...others] = namesIn(text.slice(0, 1000));
  return [...tags, first, ...others.filter((word) => /\D/.test(word))].find(
    (word) => word !== undefined && names.isWriter(word),
  );
}

/** Removes the writer's name, and any category before it, from the start of a note. */
function withoutName(text: string, writer: string): string {
  const at = text.indexOf(writer);
  const rest = text.slice(at + writer.length);
  const isLeading = at >= 0 && /^\s*(?:[A-Z]{2,8}\s+)?$/.test(text.slice(0, at)) && /^[\s:|,]/.test(rest);
  return (isLeading && splitLoggerPrefix(rest.replace(/^[\s:|,]+/, '')).rest.trim()) || text.trim();
}
