/** Readers for structured logs (JSON, logfmt, CSV) that have vector clocks, sender and receiver, or request ids. */
import { runToEnd } from '../../base/job';
import { countText } from '../../base/wording/count';
import { setFacts } from '../../trace/trace';
import type { Format } from '../format';
import { isRawSendOrDelivery } from '../events/raw-event';
import { addRawEvents } from '../events/raw-events';
import { NO_REPORTS } from '../io/accounting';
import type { Reporter } from '../io/accounting';
import { splitLoggerPrefix } from '../io/line-prefix';
import { calendarOfTimes } from '../io/log-calendar';
import type { ReadContext } from '../io/reader';
import { plainOf } from '../plain';
import { createShivizReader, looksLikeShiviz } from '../shiviz/read';
import { createMicrosecondParser } from '../io/timestamps';
import { fieldEvents, mainName } from './field-messages';
import type { FieldEvent } from './field-messages';
import { fieldRecords, parseFields } from './field-records';
import type { FieldRecord } from './field-records';
import { createFieldReader } from './fields';
import type { FieldLine } from './fields';
import { createLogReader, firstItems, isComposeStatus, logFiles } from './log-lines';
import type { LogLine } from './log-lines';
import { NO_WRITER, addTextLog, textLogLikelihood } from './text-log';

const SLICE = 2000;
const SAMPLE_LINES = 1000;
/** Matches a number too small to be a Unix timestamp, whose magnitude would reveal the unit. */
const SMALL_NUMBER = /^\d{1,9}(?:\.\d+)?$/;

export const jsonLog: Format = {
  id: 'json-log',
  title: 'Log in JSON lines',
  extensions: ['jsonl', 'ndjson', 'log', 'json'],
  read: (options) => createLogReader('json-log', options, addFieldLog),
  detect: ({ text, values }) => (values.length > 0 ? fieldLogLikelihood(text) : 0),
  isGuess: true,
  marker: /"(?:peer|to|dest|dst|receiver)" ?:/gi,
};

export const fieldLog: Format = {
  id: 'field-log',
  title: 'Log in logfmt or CSV',
  extensions: ['log', 'txt', 'csv'],
  read: (options) => createLogReader('field-log', options, addFieldLog),
  detect: ({ text, values }) => (values.length > 0 ? 0 : fieldLogLikelihood(text)),
  isGuess: true,
  marker: /[ "](?:peer|to|dest|dst|receiver)(?:=|" ?:)/gi,
};

export function fieldLogLikelihood(text: string): number {
  const records = firstItems(fieldRecords(logFiles(text)), SAMPLE_LINES);
  const structured = records.filter((record) => record?.members !== undefined).length;
  // The lines of containers and files can have different formats.
  const hasSources = records.some((record) => record?.source !== undefined);
  if (structured < 2 || (structured * 2 <= records.length && !hasSources)) return 0;
  const lines = runToEnd(readLines(records));
  if (lines.every(({ clock }) => clock !== undefined))
    return lines.every(({ writer }) => mainName(writer) !== undefined) ? 0.85 : 0.5;
  if (isWrapped(lines)) return Math.max(looksLikeShiviz(unwrappedText(lines)), textLogLikelihood(unwrapped(lines)));
  const isLog = lines.some(({ text: message, request }) => message !== undefined && request !== undefined);
  const events = runToEnd(fieldEvents(lines, () => undefined));
  return events.some(isRawSendOrDelivery) || (isLog && new Set(events.map(({ node }) => node)).size > 1) ? 0.35 : 0;
}

/** Explains why a log whose fields describe messages is not detected. Returns undefined for any other text. */
export function explainFieldLog(text: string): string | undefined {
  const lines = runToEnd(readLines(firstItems(fieldRecords(logFiles(text)), SAMPLE_LINES)));
  const ends = lines.filter(({ direction }) => direction !== undefined);
  const isStructured = lines.length > 1 && lines.every(({ record }) => record !== undefined);
  if (ends.length === 0)
    return isStructured && lines.some(({ peer }) => peer !== undefined)
      ? 'the lines have a `peer`, but no field such as `event=send` or `dir=in` gives the direction'
      : undefined;
  if (ends.every(({ from, to, peer }) => (from ?? to ?? peer) === undefined))
    return 'the lines have a direction, but no field `peer`, `from` or `to` names the other node';
  return ends.every(({ writer }) => mainName(writer) === undefined) ? NO_WRITER : undefined;
}

function* readLines(
  records: Iterable<FieldRecord | undefined>,
  { skip, ignore }: Reporter = NO_REPORTS,
): Generator<void, FieldLine[]> {
  const read = createFieldReader();
  const lines: FieldLine[] = [];
  let count = 0;
  for (const record of records) {
    if (record === undefined || ++count % SLICE === 0) yield;
    if (record === undefined) continue;
    const { position, source, members, text } = record;
    // A plain line is usable if its container or file names the writer.
    const plain = members === undefined && source !== undefined && text ? splitLoggerPrefix(text) : undefined;
    if (members === undefined && plain === undefined) {
      if (isComposeStatus(text ?? '')) ignore('status line', 'of Compose');
      else skip(position, 'this line does not have the format of the other lines');
      continue;
    }
    lines.push(read(record, members ?? { time: plain!.time, text: plain!.rest }));
  }
  return lines;
}

/** True if the fields only wrap lines of text, as in Docker's `{"log": "…", "stream": "stdout", "time": "…"}`. */
function isWrapped(lines: readonly FieldLine[]): boolean {
  return (
    lines.some(({ text }) => text !== undefined) &&
    lines.every(
      ({ writer, from, to, peer, request }) =>
        (writer.names[0] ?? writer.weakNames[0] ?? from ?? to ?? peer ?? (writer.source && request)) === undefined,
    )
  );
}

function* unwrapped(lines: readonly FieldLine[]): Generator<LogLine> {
  for (const { number, writer, time, text } of lines)
    if (text !== undefined) yield { number, source: writer.source, time, text };
}

function unwrappedText(lines: readonly FieldLine[]): string {
  return lines.map(({ time = '', text = '' }) => `${time} ${text}`.trim()).join('\n');
}

function* addFieldLog(text: string, context: ReadContext): Generator<void, void> {
  const lines = yield* readLines(fieldRecords(logFiles(text)), context);
  const unit = guessedUnit(lines);
  if (unit !== undefined) context.note(`The log doesn’t name the unit of its times. They are read as ${unit}.`);
  const timeOf = ({ time }: FieldLine): string =>
    time === undefined || unit === undefined
      ? (time ?? '')
      : (Number(time) / (unit === 'seconds' ? 1 : 1000)).toFixed(6);

  const withClocks = lines.filter(({ clock }) => clock !== undefined);
  if (withClocks.length > 0) {
    context.ignore('line', 'without a vector clock', lines.length - withClocks.length);
    // Convert the lines to a fixed text layout and reuse the ShiViz reader.
    const isTimed = withClocks.some(({ time }) => time !== undefined);
    const records = withClocks.map((line) => {
      const event = (line.text ?? 'event').replace(/\s+/g, ' ');
      return `${mainName(line.writer) ?? '?'} ${line.clock}\n${event}\t${timeOf(line)}\n`;
    });
    return yield* addVectorClockLog(
      records.join(''),
      context,
      String.raw`^(?<host>.*?) (?<clock>[{\[].*)\n(?<event>.*)\t${isTimed ? '(?<timestamp>.*)' : ''}`,
    );
  }
  if (isWrapped(lines)) {
    const plainText = unwrappedText(lines);
    return yield* looksLikeShiviz(plainText) > 0
      ? addVectorClockLog(plainText, context)
      : addTextLog(unwrapped(lines), context);
  }

  const calendar = calendarOfTimes(
    lines,
    ({ time }) => time,
    ({ writer }) => mainName(writer),
  );
  for (const note of calendar.notes) context.note(note);
  const parseTime = createMicrosecondParser(calendar);
  const untimed: number[] = [];
  const events = yield* fieldEvents(lines, (line) => {
    const t = parseTime(line.time && timeOf(line));
    if (t === undefined && line.time !== undefined) untimed.push(line.number);
    return t;
  });
  if (untimed.length > 0)
    context.note(
      `The time of ${countText(untimed.length, 'line')} is not understood. The first is line ${untimed[0]}.`,
    );
  if (events.some(({ key }) => key !== undefined))
    context.note('Some messages are guessed from consecutive lines with the same request id.');
  yield* addRawEvents(events, context, { oneLine: 'whole', lazyDetail: recordDetail });
}

function recordDetail({ kind, record }: FieldEvent): object {
  if (record === undefined) return {};
  const members = plainOf(typeof record === 'string' ? parseFields(record) : record);
  return kind === 'send' ? { body: members } : { log: members };
}

function guessedUnit(lines: readonly FieldLine[]): 'seconds' | 'milliseconds' | undefined {
  if (!lines.some(({ time }) => time !== undefined)) return undefined;
  if (!lines.every(({ time }) => time === undefined || SMALL_NUMBER.test(time))) return undefined;
  return lines.some(({ time }) => time?.includes('.')) ? 'seconds' : 'milliseconds';
}

/** Reads a log with vector clocks through the ShiViz reader and copies the result into this trace. */
function* addVectorClockLog(
  text: string,
  { builder, options, note, problems }: ReadContext,
  pattern?: string,
): Generator<void, void> {
  const log = createShivizReader(pattern === undefined ? options : { ...options, pattern });
  log.feed(text);
  log.finish();
  while (!log.step()) yield;
  const { trace } = log;
  const { nodes, timed, clocks } = trace.header;
  for (const { id } of nodes) builder.node(id);
  builder.describe({ timed: timed === true, ...(clocks === undefined ? {} : { clocks }) });
  for (let i = 0; i < trace.length; i++) {
    builder.add(trace.t[i]!, trace.node[i]!, trace.kind[i]!, trace.cause[i]!, trace.detail(i));
    if (i % SLICE === SLICE - 1) yield;
  }
  setFacts(builder.trace, { sourceLines: trace.sourceLines });
  for (const message of log.missing) note(message);
  for (const problem of log.problems) problems.add(problem);
}
