/**
 * The layouts of log records. A layout comes from the log's first line, from the user, or from the list of layouts that
 * the ShiViz logging libraries and their examples use.
 */
import { nodeName } from '../../trace/names';
import { createMatcher } from '../../base/regex/match';
import type { Matcher } from '../../base/regex/match';
import { isPatternError, parsePattern } from '../../base/regex/parse';
import { parseClock } from './clock';
import { hasClock } from './clock-line';
import { recordsOf } from './records';
import type { LogRecord, RecordSink } from './records';

export interface Layout {
  readonly id: string;
  readonly pattern: string;
}

/** A host and the separator before its clock: `shop {`, `old mill: {`, or a tab. */
const HOST = String.raw`(?<host>\S(?:[^{\n]*[^{\s:])?):?[ \t]+`;

/** Known layouts, tried on the start of a log. The one with the most records wins; ties go to the earliest match. */
export const LAYOUTS: readonly Layout[] = [
  {
    // TLC's error traces of specifications that keep a clock for ShiViz.
    id: 'tlc',
    pattern: String.raw`^State \d+: <(?<event>\w+)[^\n]*\n/\\ Host = (?<host>\w\S*)\n/\\ Clock = "(?<clock>\{.*\})"(?<state>(?:\n/\\ .*)*)`,
  },
  {
    id: 'akka',
    pattern: String.raw`^\[(?<level>\w+)\] \[(?<timestamp>[^\]\n]+)\] \[(?<thread>[^\]\n]*)\] \[(?:\S*/)?(?<host>[^\]/\s]+)\] (?<clock>\{[^}\n]*\}) (?<event>.*)$`,
  },
  {
    id: 'access-log',
    pattern: String.raw`^(?<ip>\d+\.\d+\.\d+\.\d+) (?<timestamp>\d+/\d+/\d+ \d+:\d+:\d+ [AP]M) (?<event>.*)\n(?<host>\S+) (?<clock>\{.*\})`,
  },
  { id: 'timestamped', pattern: String.raw`^(?<timestamp>\d{10,20}) (?<event>.*)\n${HOST}(?<clock>\{.*\})` },
  // GoVector and related libraries.
  { id: 'host-first', pattern: String.raw`^${HOST}(?<clock>\{.*\})[ \t]*\n(?<event>.*)` },
  {
    // The log4j timestamp is optional, because lines that libraries print directly lack it.
    id: 'event-first',
    pattern: String.raw`^(?:\[(?<timestamp>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[,.]\d+) (?<logger>[^\]\n]*)\] )?(?<event>.*\S.*)\n${HOST}(?<clock>\{.*\})`,
  },
  { id: 'three lines', pattern: String.raw`^(?<host>\S[^{\n]*)\n(?<clock>\{.*\})[ \t]*\n(?<event>.*\S.*)` },
  // Variants with a blank line after each line, as some programs save text.
  { id: 'host-first, spaced', pattern: String.raw`^${HOST}(?<clock>\{.*\})[ \t]*\n[ \t]*\n(?<event>.*\S.*)` },
  { id: 'event-first, spaced', pattern: String.raw`^(?<event>.*\S.*)\n[ \t]*\n${HOST}(?<clock>\{.*\})` },
];

/** `=== Execution #2 ===` and the like. */
export const DEFAULT_DELIMITER = String.raw`^===+ +(?<trace>.*\S) +===+\s*$`;

export interface PatternProblem {
  /** 1-based column in the expression. */
  readonly column: number;
  readonly message: string;
}

const REQUIRED_GROUPS = ['event', 'host', 'clock'];

/** Compiles an expression or returns its problem. With `forRecords`, it needs the groups event, host and clock. */
export function matcherFor(source: string, forRecords: boolean): Matcher | PatternProblem {
  const pattern = parsePattern(source);
  if (isPatternError(pattern)) return { column: pattern.offset + 1, message: pattern.message };
  if (forRecords) {
    const missing = REQUIRED_GROUPS.filter((name) => !pattern.names.has(name));
    if (missing.length > 0)
      return { column: 1, message: `the expression has no group ${missing.map((name) => `(?<${name}>…)`).join(', ')}` };
  }
  return (
    createMatcher(pattern) ?? {
      column: 1,
      message: 'the expression is too large: its counted repetitions make thousands of steps',
    }
  );
}

export function isProblem(result: Matcher | PatternProblem): result is PatternProblem {
  return 'message' in result;
}

/** Returns whether a line is a record pattern rather than log output. */
export function looksLikePattern(line: string): boolean {
  return /\(\?P?<(?:event|host|clock)>/.test(line);
}

/** Size of the sample from which the layout is detected. */
const SAMPLE_LINES = 120;
const SAMPLE_CHARS = 60_000;
const MAX_LAST_CHARS = 10_000;

/** Returns the layout that best matches the start of a log, and the number of records it finds there. */
export function* detectLayout(
  text: string,
  delimiter?: Matcher,
): Generator<void, { readonly layout: Layout; readonly records: number } | undefined> {
  const sample = sampleOf(text, delimiter);
  let best: { layout: Layout; records: number; line: number } | undefined;
  for (const layout of LAYOUTS) {
    const matcher = matcherFor(layout.pattern, true) as Matcher;
    let records = 0;
    let line = Infinity;
    const sink: RecordSink = {
      record(record: LogRecord): void {
        const clock = parseClock(record.clock);
        if (typeof clock === 'string' || (clock instanceof Map && nameInClock(record.host, clock) === undefined))
          return;
        // A line that has a host and its clock is never the text of another event.
        if (hasClock(record.event)) return;
        // An event without text suggests the wrong layout, so it counts half.
        records += record.event === '' ? 0.5 : 1;
        line = Math.min(line, record.line);
      },
      unmatched(): void {},
      tooSlow(): void {},
    };
    yield* recordsOf(sample, { from: 0, to: sample.length, line: 1, label: '' }, matcher, sink, SAMPLE_LINES);
    yield;
    if (
      records > 0 &&
      (best === undefined || records > best.records || (records === best.records && line < best.line))
    ) {
      best = { layout, records, line };
    }
  }
  return best === undefined ? undefined : { ...best, layout: correctForTitle(best.layout, text) };
}

/**
 * Corrects the layout of a host-first log that starts with a title. Nothing separates the title from the records, so
 * the log appears to be event-first with one line left over. Such a log ends with a text, whereas an event-first log
 * ends with a host.
 */
function correctForTitle(layout: Layout, text: string): Layout {
  const hostFirst = LAYOUTS.find(({ id }) => id === layout.id.replace('event-first', 'host-first'))!;
  if (hostFirst === layout) return layout;
  const last = text.slice(-MAX_LAST_CHARS).trimEnd();
  return /^[^{\n]*\S[ \t]+\{.*\}$/.test(last.slice(last.lastIndexOf('\n') + 1)) ? layout : hostFirst;
}

/** Returns the spelling of a host in its own clock, which may differ in letter case. */
export function nameInClock(host: string, clock: ReadonlyMap<string, number>): string | undefined {
  if (clock.has(host)) return host;
  const lowerName = nodeName(host).toLowerCase();
  return [...clock.keys()].find((name) => nodeName(name).toLowerCase() === lowerName);
}

/** Returns the first lines, with execution delimiters blanked so that they are not read as events. */
function sampleOf(text: string, delimiter: Matcher | undefined): string {
  const isDelimiter = (line: string): boolean => {
    const result = delimiter?.find(line, 0, line.length, 10_000);
    return result !== undefined && result !== 'too long' && result.end > result.start;
  };
  return text
    .slice(0, SAMPLE_CHARS)
    .split('\n', SAMPLE_LINES)
    .map((line) => (/^===+ .* ===+\s*$/.test(line) || isDelimiter(line) ? '' : line))
    .join('\n');
}
