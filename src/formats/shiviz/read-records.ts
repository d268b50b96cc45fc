/** Reads the records of one execution, by pattern or line by line, and reports the lines that are not part of any. */
import { recordsByLine } from './by-line';
import { parseClock } from './clock';
import { hasClock } from './clock-line';
import { nameListClocks } from './clock-positions';
import type { ShivizContext } from './context';
import { nameInClock } from './layouts';
import { recordsOf } from './records';
import type { Execution, LogRecord } from './records';
import type { Matcher } from '../../base/regex/match';

export function* readRecords(
  text: string,
  execution: Execution,
  matcher: Matcher | undefined,
  isDetected: boolean,
  maxEvents: number,
  context: ShivizContext,
): Generator<void, readonly LogRecord[]> {
  const { missing } = context;
  const earlierNotes = missing.length;
  let records =
    matcher === undefined ? undefined : yield* recordsByPattern(text, execution, matcher, maxEvents, context);
  // If an event text contains a host and its clock, the records are interleaved, so parse line by line.
  if (records === undefined || (isDetected && records.some(({ event }) => hasClock(event)))) {
    missing.length = earlierNotes;
    records = yield* recordsOfLines(text, execution, context);
  }
  const named = nameListClocks(records);
  if (named.guessed)
    missing.push(
      'The clocks are lists, and the log doesn’t say which number belongs to which host. Faultline guessed it.',
    );
  return withClockNames(named.records);
}

function* recordsOfLines(
  text: string,
  execution: Execution,
  { missing }: ShivizContext,
): Generator<void, readonly LogRecord[]> {
  const { records, unmatched, firstUnmatched, firstInterleaved } = yield* recordsByLine(
    text.slice(execution.from, execution.to),
    execution.line,
  );
  if (unmatched > 0) missing.push(unmatchedText(unmatched, firstUnmatched));
  if (firstInterleaved !== undefined)
    missing.push(
      `From line ${firstInterleaved} on, records are mixed up. Faultline guesses which text belongs to which event.`,
    );
  return records;
}

function* recordsByPattern(
  text: string,
  execution: Execution,
  matcher: Matcher,
  maxEvents: number,
  context: ShivizContext,
): Generator<void, readonly LogRecord[]> {
  const records: LogRecord[] = [];
  let unmatched = 0;
  let firstUnmatched = 0;
  yield* recordsOf(
    text,
    execution,
    matcher,
    {
      record: (record) => records.push(record),
      unmatched(line) {
        if (unmatched++ === 0) firstUnmatched = line;
      },
      tooSlow: (line) =>
        context.error('too-slow', line, 1, 'the expression takes too long on this line, which is skipped'),
    },
    maxEvents,
  );
  if (records.length === 0) context.error('no-events', execution.line, 1, 'the expression finds no event in this log');
  if (records.length >= maxEvents)
    context.error(
      'too-many-events',
      records[records.length - 1]!.line,
      1,
      `a log can have ${maxEvents} events; the rest is not read`,
    );
  if (unmatched > 0) context.missing.push(unmatchedText(unmatched, firstUnmatched));
  return records;
}

/** Renames each host to the spelling used in its clock. */
function withClockNames(records: readonly LogRecord[]): readonly LogRecord[] {
  const names = new Map<string, string>();
  for (const { host, clock: clockText } of records) {
    if (names.has(host)) continue;
    const clock = parseClock(clockText);
    names.set(
      host,
      (clock instanceof Map ? nameInClock(host, clock as ReadonlyMap<string, number>) : undefined) ?? host,
    );
  }
  return [...names].every(([host, name]) => host === name)
    ? records
    : records.map((record) => ({ ...record, host: names.get(record.host)! }));
}

function unmatchedText(count: number, first: number): string {
  return count === 1
    ? `Line ${first} is not part of an event.`
    : `${count} lines are not part of an event. The first is line ${first}.`;
}
