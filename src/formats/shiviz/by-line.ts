/**
 * Parses logs in which host and clock are on the same line, in any position: before or after the event text, after a
 * time and a level, or on a line of their own with the text on the next or previous line.
 *
 * One rule distinguishes the layouts: a line with a host and its clock is never the text of another event.
 */
import { areClocks } from './detect-clocks';
import { parseClock } from './clock';
import { LINE_STYLES, clockLineOf, splitTimestamp } from './clock-line';
import type { ClockLine } from './clock-line';
import type { LogRecord } from './records';

const SLICE = 2000;

export interface LineRecords {
  readonly records: readonly LogRecord[];
  /** Number of lines that belong to no event. */
  readonly unmatched: number;
  readonly firstUnmatched: number;
  /** First line at which records are interleaved, so that matching texts to events is a guess. */
  readonly firstInterleaved: number | undefined;
}

/** Parses the text with the line style that yields the fewest errors. `line` is the number of its first line. */
export function* recordsByLine(text: string, line = 1): Generator<void, LineRecords> {
  const lines = text.split('\n');
  yield;
  let best: readonly (ClockLine | undefined)[] = [];
  let minErrors = Infinity;
  for (const style of LINE_STYLES) {
    const clockLines: (ClockLine | undefined)[] = [];
    for (const [n, each] of lines.entries()) {
      clockLines.push(clockLineOf(each, line + n, style));
      if (n % SLICE === SLICE - 1) yield;
    }
    // A list of numbers can be anything, so lists count as clocks only if no other style found any.
    if (style.isList && minErrors < lines.length) break;
    const errors =
      countErrors(clockLines) +
      (areClocks(
        clockLines.filter((each) => each !== undefined),
        style.isList,
      )
        ? 0
        : lines.length);
    if (errors < minErrors) [best, minErrors] = [clockLines, errors];
  }
  return buildRecords(lines, best, line);
}

/** Returns the number of lines that have a host and its clock. A guess needs more evidence than a requested format. */
export function countClockLines(text: string, isGuess = false): number {
  const lines = text.split('\n').filter((each) => each.trim() !== '');
  const counts = LINE_STYLES.map((style) => {
    const clockLines = lines.map((each) => clockLineOf(each, 0, style)).filter((each) => each !== undefined);
    return areClocks(clockLines, style.isList) && (!isGuess || style.isList || linksHosts(clockLines))
      ? { count: clockLines.length, isList: style.isList }
      : { count: 0, isList: style.isList };
  });
  const maxCount = (isList: boolean): number =>
    Math.max(...counts.filter((each) => each.isList === isList).map(({ count }) => count));
  const lists = maxCount(true);
  return maxCount(false) || (lists * 3 >= lines.length ? lists : 0);
}

/**
 * True if a host that writes lines occurs in the clock of another. Programs print many maps of numbers, such as the
 * structs of Go, whose keys also occur elsewhere in the line.
 */
function linksHosts(lines: readonly ClockLine[]): boolean {
  const hosts = new Set(lines.map(({ host }) => host));
  return lines.some(({ host, clock }) =>
    [...(parseClock(clock) as ReadonlyMap<string, number>).keys()].some((name) => name !== host && hosts.has(name)),
  );
}

/** Counts the lines without a host, and the events that repeat a counter of their host. */
function countErrors(lines: readonly (ClockLine | undefined)[]): number {
  const seen = new Set<string>();
  let errors = 0;
  for (const line of lines) {
    if (line === undefined) {
      errors++;
      continue;
    }
    const clock = parseClock(line.clock);
    const key =
      clock instanceof Map
        ? `${line.host} ${(clock as ReadonlyMap<string, number>).get(line.host)}`
        : `${line.host} ${line.clock}`;
    if (seen.has(key)) errors++;
    seen.add(key);
  }
  return errors;
}

/** Builds the records, pairing clocks with texts if they are on separate lines. */
function buildRecords(
  lines: readonly string[],
  clockLines: readonly (ClockLine | undefined)[],
  from: number,
): LineRecords {
  const clocks = clockLines.filter((each) => each !== undefined);
  const separateLines = clocks.filter(({ text }) => text === '').length * 2 > clocks.length;
  const records: (LogRecord & { event: string })[] = [];
  let unmatched = 0;
  let firstUnmatched = 0;
  let firstInterleaved: number | undefined;
  const markUnmatched = (line: number): void => {
    if (unmatched++ === 0) firstUnmatched = line;
  };
  const nonEmpty = lines.map((text, n) => ({ text: text.trim(), n })).filter(({ text }) => text !== '');
  // If the text precedes the clock, the log starts with a text and ends with a clock line.
  const eventFirst =
    separateLines && clockLines[nonEmpty[0]?.n ?? 0] === undefined && clockLines[nonEmpty.at(-1)?.n ?? 0] !== undefined;
  /** Records that are waiting for their text. */
  const pending: (LogRecord & { event: string })[] = [];
  const texts: { readonly text: string; readonly line: number }[] = [];
  for (const { text, n } of nonEmpty) {
    const clock = clockLines[n];
    if (clock === undefined) {
      if (!separateLines) markUnmatched(from + n);
      else if (eventFirst) texts.push({ text, line: from + n });
      else if (pending.length === 0) markUnmatched(from + n);
      else {
        if (pending.length > 1) firstInterleaved ??= pending[0]!.line;
        setText(pending.shift()!, text);
      }
      continue;
    }
    const record = {
      line: clock.line,
      clockLine: clock.line,
      clockColumn: clock.column,
      event: clock.text,
      host: clock.host,
      clock: clock.clock,
      fields: (clock.time === undefined ? {} : { timestamp: clock.time }) as LogRecord['fields'],
    };
    records.push(record);
    if (!separateLines || clock.text !== '') continue;
    if (!eventFirst) pending.push(record);
    else {
      if (texts.length > 1) firstInterleaved ??= texts[0]!.line;
      setText(record, texts.shift()?.text ?? '');
    }
  }
  for (const { line } of texts) markUnmatched(line);
  return { records, unmatched, firstUnmatched, firstInterleaved };
}

function setText(record: LogRecord & { event: string }, text: string): void {
  const timestamp = splitTimestamp(text);
  record.event = timestamp === undefined ? text : timestamp.rest.trim();
  if (timestamp !== undefined && record.fields['timestamp'] === undefined)
    (record as { fields: LogRecord['fields'] }).fields = { ...record.fields, timestamp: timestamp.time };
}
