/**
 * Parses a notes file, `NAME.notes.md`. It is plain Markdown: each note has a `##` heading
 * with its location (location-heading.ts), an optional line with author and date, and free text. The location of an
 * event is a comment in the heading, so that a reader on GitHub sees only its caption.
 *
 * User content is never lost. A heading without a valid location makes a note on the whole run, and conflict markers
 * are reported and kept.
 */
import { DEFAULT_MARKER_SIZE, conflictMarkerOf } from '../markdown/conflict-markers';
import { lineStarts, positionAt } from '../../scenario/parse/lines';
import type { Span } from '../../scenario/scenario';
import type { Problem } from '../../base/problem';
import { parseLocationHeading } from './location-heading';
import type { NoteLocation } from './location-heading';
import { authorLineOf, linesOfFile, parseHeading, splitHeading, withSeparateAuthorLines } from './notes-lines';
import type { Line } from './notes-lines';
import { TOO_LARGE } from './notes-name';
import { titleLink } from './notes-title';
import { splitSent } from './sent-heading';
import { splitSpans } from './span-heading';

export interface ReaderNote {
  /** Undefined if the heading cannot be parsed. The note then applies to the whole run, and a warning is reported. */
  readonly place: NoteLocation | undefined;
  /** The visible text of the heading, without `sentSuffix` and `spanSuffix`. */
  readonly heading: string;
  readonly author?: string;
  /** The date as written, e.g. 2026-11-23. */
  readonly date?: string;
  /** Markdown, without surrounding blank lines or conflict markers. */
  readonly text: string;
  /** Extends to the start of the next note. It starts after the heading if that belongs to an earlier note too. */
  readonly span: Span;
  readonly headingSpan: Span;
  /** The source range of `text`. */
  readonly bodySpan: Span;
  /** Whether the note contains merge conflict markers. */
  readonly torn: boolean;
  /** Set if Git ignores the note's file. */
  readonly isPrivate?: true;
}

export interface ParsedNotesFile {
  readonly source: string;
  readonly notes: readonly ReaderNote[];
  readonly problems: readonly Problem[];
  /** The reason why `notes` lacks some notes of the file, as a clause. */
  readonly omission?: string;
}

/** The max number of characters that are parsed. */
export const MAX_CHARS = 1_000_000;
export const MAX_NOTES = 2_000;
const TOO_LONG = 'the file has more than 1,000,000 characters';
const TOO_MANY = 'the file has more than 2,000 notes';
const UNCLOSED_CODE = 'a code block is not closed';
const AMBIGUOUS_CODE = 'it is unclear where a code block ends';
const NO_HEADING = 'a note has no “##” heading';
const READ_AS_AUTHOR_LINE =
  'this line is read as the author line of a note. If it is a part of the text, put a backslash before it. If it starts a note, give that note its own heading';

/** Parses any text. Never throws. */
export function parseNotesFile(source: string): ParsedNotesFile {
  const parsedText = source.slice(0, MAX_CHARS);
  const { lines: sourceLines, doubtful } = linesOfFile(parsedText);
  const lines = withSeparateAuthorLines(sourceLines);
  const starts = lineStarts(parsedText);
  const problems: Problem[] = [];
  const report = (span: Span, severity: Problem['severity'], code: string, message: string): void => {
    const to = positionAt(starts, span.end);
    problems.push({
      severity,
      ...positionAt(starts, span.start),
      endLine: to.line,
      endColumn: to.column,
      message,
      code,
    });
  };
  let omission: string | undefined;
  const omissionCodes = new Set<string>();
  const reportOmission = (span: Span, code: string, reason: string): void => {
    if (omissionCodes.has(code)) return;
    omissionCodes.add(code);
    omission ??= reason;
    report(span, 'warning', code, `${reason}, so some notes are not shown, and Faultline does not edit the file`);
  };
  if (source.length > MAX_CHARS) reportOmission(lines.at(-1)!, 'too-long', TOO_LONG);
  const conflictLines = new Set(findConflictMarkers(lines));
  for (const line of conflictLines)
    report(
      line,
      'error',
      'merge-conflict',
      conflictMarkerOf(line.text)?.kind === 'base'
        ? 'this is left over from a Git merge. Delete this line, and the old text up to the line =======, to keep the notes of both sides'
        : 'this is left over from a Git merge. Delete this line to keep the notes of both sides',
    );
  const headings = lines.flatMap((line, k) => {
    const heading = line.isCode ? undefined : parseHeading(line.text);
    return heading === undefined ? [] : [{ k, ...heading }];
  });
  const notes: ReaderNote[] = [];
  headings.forEach(({ k, level, words }, index) => {
    const { title, location } = splitHeading(words);
    const parsed = parseLocationHeading(location);
    // The first level-1 heading is the title of the file, unless it is a location.
    if (level === 1 && index === 0 && !parsed.ok) return;
    const to = headings[index + 1]?.k ?? lines.length;
    const head = lines[k]!;
    const body = lines.slice(k + 1, to);
    // A merge of two new files can have both titles.
    const isEmpty = body.every((line) => line.text.trim() === '' || conflictLines.has(line));
    if (isEmpty && titleLink(head.text) !== undefined) return;
    if (notes.length >= MAX_NOTES) return reportOmission(head, 'too-many', TOO_MANY);
    if (!parsed.ok)
      report(head, 'warning', 'unknown-place', `${parsed.message}; this note is shown with the notes on the run`);
    const { heading, place } = parsed.ok ? splitSuffixes(title, parsed.place) : { heading: title, place: undefined };
    const contents = parseSection(head, body, lines[to]?.start ?? parsedText.length, conflictLines);
    for (const { doubtfulAuthorLine, ...content } of contents) {
      if (notes.length >= MAX_NOTES) return reportOmission(content.span, 'too-many', TOO_MANY);
      if (doubtfulAuthorLine !== undefined) report(doubtfulAuthorLine, 'warning', 'author-line', READ_AS_AUTHOR_LINE);
      notes.push({ place, heading, headingSpan: { start: head.start, end: head.end }, ...content });
    }
  });
  const firstNoteStart = notes[0]?.span.start ?? parsedText.length;
  const headless = lines.find((line) => line.start < firstNoteStart && isSignedAndDated(line));
  if (headless !== undefined) reportOmission(headless, 'no-heading', NO_HEADING);
  if (doubtful?.cause === 'unclosed') reportOmission(sourceLines[doubtful.line]!, 'unclosed-code', UNCLOSED_CODE);
  if (doubtful?.cause === 'ambiguous') reportOmission(sourceLines[doubtful.line]!, 'ambiguous-code', AMBIGUOUS_CODE);
  return { source, notes, problems, ...(omission === undefined ? {} : { omission }) };
}

/** Returns the content of a file that was not read, by default because it is too large. */
export function unreadNotesFile(omission = TOO_LARGE): ParsedNotesFile {
  return { source: '', notes: [], problems: [], omission };
}

function splitSuffixes(title: string, location: NoteLocation): Pick<ReaderNote, 'heading' | 'place'> {
  const { heading, place } = splitSent(title, location);
  return splitSpans(heading, place);
}

function isSignedAndDated(line: Line): boolean {
  const signature = authorLineOf(line);
  return signature?.author !== undefined && signature.date !== undefined;
}

interface NoteContent extends Omit<ReaderNote, 'place' | 'heading' | 'headingSpan'> {
  /** The author line, if it can also be a part of a note's text, which a stored file need not escape. */
  readonly doubtfulAuthorLine: Line | undefined;
}

/** Parses the notes below one heading. Git keeps a common heading once, so a merged file can have several. */
function parseSection(head: Line, body: readonly Line[], end: number, markers: ReadonlySet<Line>): NoteContent[] {
  const starts = noteStarts(body, markers);
  const notes = starts.map((from, k): NoteContent => {
    const to = starts[k + 1] ?? body.length;
    const lines = body.slice(from, to).filter((line) => !markers.has(line));
    const filled = lines.filter(({ text }) => text.trim() !== '');
    const meta = filled[0] && authorLineOf(filled[0]);
    const { author, date } = meta ?? {};
    const bodyEnd = (filled.at(-1) ?? head).end;
    const bodyStart = filled[meta === undefined ? 0 : 1]?.start ?? bodyEnd;
    const isDoubtful = meta !== undefined && (k > 0 || (meta.emphasis === '_' && date === undefined));
    return {
      doubtfulAuthorLine: isDoubtful && markers.size === 0 ? filled[0] : undefined,
      ...(author === undefined ? {} : { author }),
      ...(date === undefined ? {} : { date }),
      text: lines
        .flatMap(({ start, text }) => (start < bodyStart ? [] : text))
        .join('\n')
        .trim(),
      span: { start: (k === 0 ? head : body[from]!).start, end: body[to]?.start ?? end },
      bodySpan: { start: bodyStart, end: bodyEnd },
      torn: lines.length < to - from,
    };
  });
  // Git also keeps an equal text once, below both author lines.
  return notes.map((note, k) => ({ ...note, text: note.text || (notes[k + 1]?.text ?? '') }));
}

/**
 * Returns the indices of the lines that start a note: each further author line, and the other side of a conflict that
 * has one. A line at the end, or one without a date below a quote, is the attribution of a quotation instead. So is
 * one with `_` and without a date, unless a formatter has rewritten the section.
 */
function noteStarts(body: readonly Line[], markers: ReadonlySet<Line>): number[] {
  const isFilled = (line: Line): boolean => line.text.trim() !== '' && !markers.has(line);
  const last = body.findLastIndex(isFilled);
  const isUnformatted = body.some((line) => authorLineOf(line)?.emphasis === '*');
  const starts = [0];
  let previous: Line | undefined;
  let [isInConflict, isSignedSide] = [false, false];
  body.slice(0, last).forEach((line, k) => {
    if (markers.has(line)) {
      isInConflict = !line.text.startsWith('>');
      if (isInConflict && isSignedSide) {
        starts.push(k);
        previous = undefined;
      }
      isSignedSide = false;
    } else if (isFilled(line)) {
      const meta = authorLineOf(line);
      const isAttribution = previous?.text.startsWith('>') === true || (meta?.emphasis === '_' && isUnformatted);
      if (meta !== undefined && (isSignedAndDated(line) || !isAttribution)) {
        if (previous !== undefined) starts.push(k);
        isSignedSide = isInConflict;
      }
      previous = line;
    }
  });
  return starts;
}

/**
 * Returns the conflict marker lines. `=======` counts only inside a conflict, because it can also underline a heading.
 */
function findConflictMarkers(lines: readonly Line[]): Line[] {
  const markers = lines.map(({ text }) => conflictMarkerOf(text));
  const closedSizes = new Set(markers.flatMap((marker) => (marker?.kind === 'closing' ? marker.size : [])));
  const marks: Line[] = [];
  let openSize: number | undefined;
  for (const [k, marker] of markers.entries()) {
    if (marker === undefined) continue;
    const { kind, size } = marker;
    // A longer row of signs can also be a drawing.
    if (kind === 'opening' && (size === DEFAULT_MARKER_SIZE || closedSizes.has(size))) openSize = size;
    if (size !== openSize) continue;
    marks.push(lines[k]!);
    if (kind === 'closing') openSize = undefined;
  }
  return marks;
}
