/**
 * Splits the text of a log into records, and extracts the event, host and clock of each.
 *
 * Records are matched one at a time, in a window of as many lines as the expression can cover, so the cost stays linear
 * even for a hostile expression or log. The generators yield after a few milliseconds of work.
 */
import type { Matcher } from '../../base/regex/match';
import { endOfLine } from '../../base/wording/text';
import { countLines } from '../io/joined';

/** Maximum size of a record. The line limit applies to expressions that can cover any number of lines. */
export const MAX_RECORD_CHARS = 65_536;
const MAX_RECORD_LINES = 64;
/** Maximum matcher steps for one line: a few tens of milliseconds. */
const MAX_STEPS = 1_000_000;
/** Number of matcher steps or characters per slice. */
const SLICE_STEPS = 100_000;

/** A section of the log between delimiters: its offsets in the text and its 1-based first line. */
export interface Execution {
  readonly from: number;
  readonly to: number;
  readonly line: number;
  readonly label: string;
}

export interface LogRecord {
  readonly line: number;
  /** 1-based line and column of the clock. */
  readonly clockLine: number;
  readonly clockColumn: number;
  readonly event: string;
  readonly host: string;
  readonly clock: string;
  /** Values of the other named groups. */
  readonly fields: { readonly [name: string]: string };
}

export interface RecordSink {
  record(record: LogRecord): void;
  /** Reports a non-blank line that belongs to no record. */
  unmatched(line: number): void;
  /** Reports a line on which the matcher exceeded its step limit. */
  tooSlow(line: number): void;
}

/** Splits the text at the lines that match the delimiter. Blank sections are dropped. */
export function* executionsOf(
  text: string,
  from: number,
  line: number,
  delimiter: Matcher,
): Generator<void, Execution[]> {
  const executions: Execution[] = [];
  let label = '';
  let start = from;
  let startLine = line;
  let at = from;
  let yieldAt = at + SLICE_STEPS;
  let yieldSteps = delimiter.steps + SLICE_STEPS;
  while (at < text.length) {
    const end = endOfLine(text, at);
    const match = end - at > MAX_RECORD_CHARS ? undefined : delimiter.find(text.slice(at, end), 0, end - at, MAX_STEPS);
    if (match !== undefined && match !== 'too long' && match.end > match.start) {
      finish(at);
      label = (match.group('trace') ?? match.group('label') ?? text.slice(at, end)).trim();
      start = end + 1;
      startLine = line + 1;
    }
    at = end + 1;
    line++;
    if (at > yieldAt || delimiter.steps > yieldSteps) {
      yieldAt = at + SLICE_STEPS;
      yieldSteps = delimiter.steps + SLICE_STEPS;
      yield;
    }
  }
  finish(text.length);
  return executions;

  function finish(end: number): void {
    if (start < end && /\S/.test(text.slice(start, Math.min(end, start + 10_000))))
      executions.push({ from: start, to: end, line: startLine, label });
  }
}

/** Passes the records of one execution to the sink, up to `maxRecords`. */
export function* recordsOf(
  text: string,
  execution: Execution,
  matcher: Matcher,
  sink: RecordSink,
  maxRecords: number,
): Generator<void, void> {
  const maxLines = Math.min(MAX_RECORD_LINES, matcher.maxLines);
  let lineStart = execution.from;
  let line = execution.line;
  let from = 0;
  let count = 0;
  let yieldAt = lineStart + SLICE_STEPS;
  let yieldSteps = matcher.steps + SLICE_STEPS;
  while (lineStart < execution.to && count < maxRecords) {
    const end = windowEnd(text, lineStart, execution.to, maxLines);
    const window = text.slice(lineStart, end);
    const firstEnd = window.indexOf('\n') < 0 ? window.length : window.indexOf('\n');
    const match = from > firstEnd ? undefined : matcher.find(window, from, firstEnd, MAX_STEPS);
    const record = match === undefined || match === 'too long' ? undefined : recordOf(window, match, line);
    if (record !== undefined && match !== undefined && match !== 'too long') {
      sink.record(record);
      count++;
      // The next record may start on the same line.
      from = Math.max(match.end, match.start + 1);
      for (let next = window.indexOf('\n'); next >= 0 && next < from; next = window.indexOf('\n', next + 1)) line++;
      const last = window.lastIndexOf('\n', from - 1);
      lineStart += last + 1;
      from -= last + 1;
    } else {
      if (match === 'too long') sink.tooSlow(line);
      // Text after a match on the same line belongs to that record, so it is not reported.
      else if (from === 0 && /\S/.test(window.slice(0, firstEnd))) sink.unmatched(line);
      // Skip the whole line, even if it extends beyond the window.
      lineStart = endOfLine(text, lineStart) + 1;
      line++;
      from = 0;
    }
    if (lineStart > yieldAt || matcher.steps > yieldSteps) {
      yieldAt = lineStart + SLICE_STEPS;
      yieldSteps = matcher.steps + SLICE_STEPS;
      yield;
    }
  }
}

const REQUIRED_GROUPS: ReadonlySet<string> = new Set(['event', 'host', 'clock']);

function recordOf(
  window: string,
  match: Exclude<ReturnType<Matcher['find']>, 'too long' | undefined>,
  line: number,
): LogRecord | undefined {
  const event = match.group('event');
  const host = match.group('host');
  const clock = match.group('clock');
  if (event === undefined || host === undefined || clock === undefined || host.trim() === '') return undefined;
  const fields: { [name: string]: string } = {};
  for (const name of match.names) {
    const value = REQUIRED_GROUPS.has(name) || name === '__proto__' ? undefined : match.group(name);
    if (value !== undefined) fields[name] = value;
  }
  const clockAt = match.startOf('clock');
  const before = window.slice(0, clockAt);
  return {
    line: line + countLines(window.slice(0, match.start)),
    clockLine: line + countLines(before),
    clockColumn: clockAt - before.lastIndexOf('\n'),
    event: event.trim(),
    host: host.trim(),
    clock,
    fields,
  };
}

/** Returns the end offset of `maxLines` lines, limited to the maximum record size. */
function windowEnd(text: string, from: number, to: number, maxLines: number): number {
  let end = from - 1;
  for (let n = 0; n < maxLines; n++) {
    end = text.indexOf('\n', end + 1);
    if (end < 0 || end >= to) {
      end = to;
      break;
    }
    if (end - from > MAX_RECORD_CHARS) break;
  }
  return Math.min(end, from + MAX_RECORD_CHARS, to);
}
