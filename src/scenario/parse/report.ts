/** Collects the problems of one text, and converts their offsets to lines and columns on demand. */
import { MAX_PROBLEMS } from '../schema/limits';
import { lineStarts } from './lines';
import { includedAt, rangeIn } from './locations';
import type { TextRange } from './locations';
import type { Included, Span } from '../scenario';
import type { Problem } from '../../base/problem';
import { oneLine } from '../../base/wording/text';

export interface Report {
  error(code: string, span: Span, message: string, suggestion?: string): void;
  warn(code: string, span: Span, message: string, suggestion?: string): void;
  hint(code: string, span: Span, message: string): void;
  readonly hasErrors: boolean;
  /** The extended files that have been included, in order. */
  readonly included: readonly Included[];
  /** Returns the reported problems in text order, up to MAX_PROBLEMS. */
  problems(): readonly Problem[];
  /** Registers the text of a file that is extended at `span`. Returns the base offset for positions in that text. */
  include(file: string, text: string, span: Span): number;
  /** Returns a reporter that shifts offsets by `start`, for parsing an included text. */
  withOffset(start: number): Pick<Report, 'error'>;
  /**
   * Call this after a syntax error. It discards the semantic problems from that offset on, and all missing-key
   * problems, because the key may be in the part that could not be parsed.
   */
  discardSemanticProblems(brokenAt: number): void;
}

const SYNTAX_CODES: ReadonlySet<string> = new Set(['yaml', 'alias', 'tag', 'duplicate-key', 'too-deep', 'too-large']);

interface Entry {
  readonly severity: Problem['severity'];
  readonly code: string;
  readonly span: Span;
  readonly message: string;
  readonly suggestion: string | undefined;
}

/**
 * Creates a report for `text` and the files that it includes. A multi-line range is truncated to its first line, to
 * keep the underline short.
 */
export function createReport(text: string, alreadyIncluded: readonly Included[] = []): Report {
  let entries: Entry[] = [];
  const included = [...alreadyIncluded];
  const add = (severity: Entry['severity'], code: string, span: Span, message: string, suggestion?: string): void => {
    entries.push({ severity, code, span, message, suggestion });
  };
  return {
    error: (code, span, message, suggestion) => add('error', code, span, message, suggestion),
    warn: (code, span, message, suggestion) => add('warning', code, span, message, suggestion),
    hint: (code, span, message) => add('hint', code, span, message),
    get hasErrors() {
      return entries.some((entry) => entry.severity === 'error');
    },
    problems: () => toProblems(text, included, entries),
    get included() {
      return included;
    },
    include: (file, other, span) => {
      const last = included.at(-1);
      const start = (last === undefined ? text.length : last.start + last.text.length) + 1;
      included.push({ file, text: other, start, span });
      return start;
    },
    withOffset: (start) => ({
      error: (code, span, message, suggestion) =>
        add('error', code, { start: span.start + start, end: span.end + start }, message, suggestion),
    }),
    discardSemanticProblems: (brokenAt) => {
      entries = entries.filter(
        ({ code, span }) => SYNTAX_CODES.has(code) || (span.start < brokenAt && code !== 'missing-key'),
      );
    },
  };
}

/** A report that discards everything, for lookahead passes over text that is parsed again later. */
export const SILENT: Report = {
  error: () => undefined,
  warn: () => undefined,
  hint: () => undefined,
  hasErrors: false,
  problems: () => [],
  included: [],
  include: () => 0,
  withOffset: () => SILENT,
  discardSemanticProblems: () => undefined,
};

function toProblems(text: string, included: readonly Included[], entries: readonly Entry[]): readonly Problem[] {
  const starts = new Map<string, readonly number[]>();
  const startsOf = (source: string): readonly number[] => {
    const known = starts.get(source) ?? lineStarts(source);
    starts.set(source, known);
    return known;
  };
  const toProblem = (entry: Entry): Problem => {
    const includedFile = includedAt(included, entry.span.start);
    if (includedFile === undefined) return problemOf(entry, rangeIn(text, startsOf(text), entry.span));
    const { file, text: other, start, span } = includedFile;
    const rangeInFile = rangeIn(other, startsOf(other), {
      start: entry.span.start - start,
      end: entry.span.end - start,
    });
    const { suggestion, ...rest } = problemOf(entry, rangeIn(text, startsOf(text), span));
    return { ...rest, inFile: { file, ...rangeInFile, ...(suggestion === undefined ? {} : { suggestion }) } };
  };
  const order = [...entries].sort((a, b) => a.span.start - b.span.start || a.span.end - b.span.end);
  const problems = order.slice(0, MAX_PROBLEMS).map(toProblem);
  const omitted = order.length - problems.length;
  if (omitted > 0) {
    const span = order[MAX_PROBLEMS]!.span;
    problems[MAX_PROBLEMS] = toProblem({
      severity: 'error',
      code: 'too-many-problems',
      span,
      message: `${omitted} more problems from here on`,
      suggestion: undefined,
    });
  }
  return problems;
}

function problemOf({ severity, message, suggestion, code }: Entry, range: TextRange): Problem {
  return {
    severity,
    ...range,
    // Messages quote the file and are printed to terminals, so control characters are removed.
    message: oneLine(message),
    ...(suggestion === undefined ? {} : { suggestion }),
    code,
  };
}
