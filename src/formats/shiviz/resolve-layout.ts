/** Determines the record pattern and the execution delimiter of a log, and where its records start. */
import { endOfLine } from '../../base/wording/text';
import { valuesIn } from '../io/sniff';
import { countClockLines } from './by-line';
import { LOG_SAMPLE_CHARS, LOG_SAMPLE_LINES } from './clean-text';
import type { ShivizContext } from './context';
import { DEFAULT_DELIMITER, detectLayout, isProblem, looksLikePattern, matcherFor } from './layouts';
import type { PatternProblem } from './layouts';
import { MAX_RECORD_CHARS } from './records';
import type { Matcher } from '../../base/regex/match';

/** Line-by-line parsing is used only if it finds this many times more records than the best known layout. */
const BY_LINE_MARGIN = 1.2;

export interface LogLayout {
  /** The record pattern; undefined if the log is parsed line by line, with host and clock on the same line. */
  readonly matcher: Matcher | undefined;
  readonly delimiter: Matcher;
  /** Offset and line number of the first line after the header. */
  readonly from: number;
  readonly line: number;
  readonly id: string;
}

/** Uses the user's pattern and delimiter, else those in the log's header, else those of a known layout. */
export function* resolveLayout(text: string, context: ShivizContext): Generator<void, LogLayout | undefined> {
  const { options } = context;
  const firstEnd = endOfLine(text, 0);
  const firstLine = text.slice(0, Math.min(firstEnd, 2 * MAX_RECORD_CHARS)).trim();
  const hasHeader = looksLikePattern(firstLine);
  let from = 0;
  let line = 1;
  let delimiterSource = options.delimiter;
  if (firstLine === '' && options.pattern === undefined) {
    // ShiViz leaves the first line empty for its default pattern. The second line may still be the delimiter.
    const end = endOfLine(text, firstEnd + 1);
    const second = text.slice(firstEnd + 1, Math.min(end, firstEnd + 1 + MAX_RECORD_CHARS)).trim();
    if (isDelimiterPattern(second, text, end)) {
      delimiterSource ??= second;
      from = end + 1;
      line = 3;
    }
  }
  let matcher: Matcher | PatternProblem | undefined;
  let id = 'given';
  if (hasHeader) {
    from = firstEnd + 1;
    line = 2;
  }
  if (options.pattern !== undefined) matcher = matcherFor(options.pattern, true);
  else if (hasHeader) {
    id = 'own';
    matcher = matcherFor(firstLine, true);
  } else {
    const given = delimiterSource === undefined ? undefined : matcherFor(delimiterSource, false);
    const detected = yield* detectLayout(text.slice(from), given === undefined || isProblem(given) ? undefined : given);
    // Prefer a known layout, because it extracts more fields than host and clock.
    if (clockLinesIn(text.slice(from)) > (detected?.records ?? 0) * BY_LINE_MARGIN) id = 'by line';
    else if (detected === undefined) {
      context.error(
        'layout',
        1,
        1,
        'no line of this log is laid out in a way that is known; give a regular expression with the groups event, host and clock, such as (?<event>.*)\\n(?<host>\\S+) (?<clock>{.*})',
      );
      return undefined;
    }
    if (id !== 'by line') {
      id = detected!.layout.id;
      matcher = matcherFor(detected!.layout.pattern, true);
    }
  }
  if (matcher !== undefined && isProblem(matcher)) {
    const [start, where] = id === 'own' ? [matcher.column, ''] : [1, ` (column ${matcher.column} of the expression)`];
    context.error('pattern', 1, start, `the expression cannot be used: ${matcher.message}${where}`);
    return undefined;
  }
  if (hasHeader && matcher !== undefined && from < text.length) {
    // The second line is the delimiter expression, unless it matches as a record.
    const secondEnd = endOfLine(text, from);
    const second = text.slice(from, Math.min(secondEnd, from + MAX_RECORD_CHARS));
    if (second.trim() === '' || !startsWithRecord(text.slice(from, from + MAX_RECORD_CHARS), second.length, matcher)) {
      if (second.trim() !== '') delimiterSource ??= second.trim();
      from = secondEnd + 1;
      line++;
    }
  }
  const delimiter = compileDelimiter(delimiterSource, hasHeader, context);
  return delimiter && { matcher, delimiter, from, line, id };
}

/** Returns whether a record begins in the first line of `text`, which has `lineLength` characters. */
function startsWithRecord(text: string, lineLength: number, matcher: Matcher): boolean {
  const record = matcher.find(text, 0, lineLength, 100_000);
  return record !== undefined && record !== 'too long' && record.start <= lineLength;
}

/** Compiles the expression for the lines between executions, or reports why it is invalid. */
function compileDelimiter(source: string | undefined, hasHeader: boolean, context: ShivizContext): Matcher | undefined {
  const { options } = context;
  const unanchored = matcherFor(source ?? DEFAULT_DELIMITER, false);
  // As in ShiViz, a delimiter from the log must match a whole line.
  const delimiter =
    isProblem(unanchored) || options.delimiter !== undefined
      ? unanchored
      : matcherFor(`^(?:${source ?? DEFAULT_DELIMITER})$`, false);
  if (isProblem(delimiter)) {
    const inLog = hasHeader && options.delimiter === undefined;
    context.error(
      'delimiter',
      inLog ? 2 : 1,
      inLog ? delimiter.column : 1,
      `the expression for the lines between executions cannot be used: ${delimiter.message}`,
    );
    return undefined;
  }
  return delimiter;
}

/** Counts the sampled lines with a host and its clock. Returns 0 for JSON, whose objects may resemble clocks. */
export function clockLinesIn(text: string, isGuess = false): number {
  if (valuesIn(text.slice(0, LOG_SAMPLE_CHARS)).length > 0) return 0;
  return countClockLines(text.slice(0, LOG_SAMPLE_CHARS).split('\n', LOG_SAMPLE_LINES).join('\n'), isGuess);
}

/** Returns whether a line is a regular expression that matches a later line of the log. */
function isDelimiterPattern(line: string, text: string, from: number): boolean {
  if (!/[\\^$*+([]/.test(line)) return false;
  const matcher = matcherFor(`^(?:${line})$`, false);
  if (isProblem(matcher)) return false;
  return text
    .slice(from, from + 1_000_000)
    .split('\n')
    .some((other) => {
      const match =
        other.trim() === '' || other.length > 1000 ? undefined : matcher.find(other, 0, other.length, 10_000);
      return match !== undefined && match !== 'too long' && match.end > match.start;
    });
}
