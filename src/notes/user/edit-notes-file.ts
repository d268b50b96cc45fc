/**
 * Adds, changes and removes the notes of a notes file. Each change is a single edit of the affected part. A file that
 * is not parsed completely is never edited.
 */
import { mayHaveFence } from '../../base/markdown/code-fences';
import { applyEdit } from '../../scenario/edit/text-edit';
import type { TextEdit } from '../../scenario/edit/text-edit';
import { markdownText } from '../markdown/markdown-text';
import { withoutObsidianComments } from '../markdown/obsidian-comments';
import { formatAuthorLine, isAuthorRow, joinedAuthorLineAt, parseAuthorLine } from './author-line';
import { formatLocationHeading } from './location-heading';
import type { NoteLocation } from './location-heading';
import { MAX_CHARS, MAX_NOTES, parseNotesFile } from './notes-file';
import type { ParsedNotesFile } from './notes-file';
import { linesOfNote, looksLikeNoteStart, parseHeading, withUnwrappedAuthorLines } from './notes-lines';
import type { Line } from './notes-lines';
import { sentSuffix } from './sent-heading';
import { spanSuffix } from './span-heading';

export type NotesFileEdit =
  | { readonly ok: true; readonly edit: TextEdit }
  | { readonly ok: false; readonly message: string };

export interface NewNote {
  readonly place: NoteLocation;
  /** The visible heading, as plain text. Without it, the location is visible. */
  readonly caption?: string | undefined;
  readonly text: string;
  readonly author?: string;
  readonly date?: string;
}

const CLOSER = '\n%%';
const WOULD_BE_TOO_LONG = 'the notes file would have more than 1,000,000 characters';

/** Returns the edit that appends a note. */
export function addReaderNote(file: ParsedNotesFile, note: NewNote): NotesFileEdit {
  return appendNote(file, headingOf(note), note);
}

function appendNote(file: ParsedNotesFile, headingLine: string, note: Omit<NewNote, 'place'>): NotesFileEdit {
  const { source } = file;
  if (file.omission !== undefined) return refuseIncomplete(file.omission);
  if (file.notes.length >= MAX_NOTES) return refuse(`the file already has ${MAX_NOTES} notes, which is the limit`);
  const eol = eolOf(source);
  const gap =
    source === '' || /(?:\r\n|\n|\r)[ \t]*(?:\r\n|\n|\r)$/.test(source) ? '' : /[\r\n]$/.test(source) ? eol : eol + eol;
  const meta = formatAuthorLine(note.author, note.date);
  const parts = [headingLine, ...(meta === '' ? [] : [meta]), ...bodyParts(note.text)];
  const text = gap + `${parts.join('\n\n')}\n`.replaceAll('\n', eol);
  if (source.length + text.length > MAX_CHARS) return refuse(WOULD_BE_TOO_LONG);
  const edit = closingComments(file, { start: source.length, end: source.length, text }, file.notes.length + 1);
  const { notes, omission } = parseNotesFile(applyEdit(source, edit));
  // An unclosed code block at the end of the file would absorb the new note.
  if (notes.length <= file.notes.length) return refuse('the last code block in the notes file is not closed');
  return omission === undefined ? { ok: true, edit } : refuseResult(omission);
}

/** Returns the edit that replaces the text of a note. `header` also replaces its location, author and date. */
export function changeReaderNote(
  file: ParsedNotesFile,
  index: number,
  text: string,
  header?: Omit<NewNote, 'text'>,
): NotesFileEdit {
  const refusal = refusalToEdit(file, index);
  if (refusal !== undefined) return refusal;
  const { source } = file;
  const { span, bodySpan } = file.notes[index]!;
  const paragraphs = [bodyText(text)];
  if (header !== undefined) {
    const authorLine = formatAuthorLine(header.author, header.date);
    paragraphs.unshift(headingOf(header), ...(authorLine === '' ? [] : [authorLine]));
    paragraphs.push(...sharedHeading(file, index));
  }
  const start = header === undefined ? bodySpan.start : span.start;
  const { end } = bodySpan;
  const before = isLineStart(source, start) ? '' : '\n\n';
  const after = isLineEnd(source, end) ? '' : '\n\n';
  const replacement = (before + paragraphs.join('\n\n') + after).replaceAll('\n', eolOf(source));
  const edit = keepingSharedText(file, index, { start, end, text: replacement });
  if (source.length - (edit.end - edit.start) + edit.text.length > MAX_CHARS) return refuse(WOULD_BE_TOO_LONG);
  const hidesNotes = hasOpenComment(text) && countAfter(file, edit) < file.notes.length;
  if (hidesNotes && !hasOpenComment(text + CLOSER)) return changeReaderNote(file, index, text + CLOSER, header);
  return checkedEdit(file, closingComments(file, edit, file.notes.length));
}

/** Returns the edit that removes a note. */
export function removeReaderNote(file: ParsedNotesFile, index: number): NotesFileEdit {
  const refusal = refusalToEdit(file, index);
  if (refusal !== undefined) return refusal;
  const { span, headingSpan } = file.notes[index]!;
  const gap = eolOf(file.source).repeat(2);
  const [heading] = span.start === headingSpan.start ? sharedHeading(file, index) : [];
  if (heading !== undefined) return checkedEdit(file, { ...span, text: heading + gap });
  const text = isLineStart(file.source, span.start) ? '' : gap;
  return checkedEdit(
    file,
    closingComments(file, keepingSharedText(file, index, { ...span, text }), file.notes.length - 1),
  );
}

/**
 * An unclosed `%%` ends with its note, but a later note that ends with `%%` would close it, and would become a part of
 * that comment. If the file would have fewer than `count` notes, the edit also closes the comments before it.
 */
function closingComments(file: ParsedNotesFile, edit: TextEdit, count: number): TextEdit {
  const { source, notes } = file;
  const open = notes.filter(({ bodySpan, text }) => bodySpan.end <= edit.start && hasOpenComment(text));
  if (open.length === 0 || countAfter(file, edit) >= count) return edit;
  const closer = CLOSER.replace('\n', eolOf(source));
  return open.reduceRight(
    ({ start, end, text }, { bodySpan }) => ({
      start: bodySpan.end,
      end,
      text: closer + source.slice(bodySpan.end, start) + text,
    }),
    edit,
  );
}

function hasOpenComment(note: string): boolean {
  return withoutObsidianComments(note).notices.some(({ is }) => is === 'unclosed');
}

function countAfter({ source }: ParsedNotesFile, edit: TextEdit): number {
  return parseNotesFile(applyEdit(source, edit)).notes.length;
}

/** Refuses an edit after which the file could not be parsed completely. */
function checkedEdit({ source }: ParsedNotesFile, edit: TextEdit): NotesFileEdit {
  const { omission } = parseNotesFile(source.slice(0, edit.start) + edit.text + source.slice(edit.end));
  return omission === undefined ? { ok: true, edit } : refuseResult(omission);
}

function refuseResult(omission: string): NotesFileEdit {
  return refuse(`Faultline could not parse the notes file after this change, because ${omission}. Edit it as text`);
}

/** Git keeps an equal text once, below both author lines. The previous note then gets a copy before the edit. */
function keepingSharedText({ notes, source }: ParsedNotesFile, index: number, edit: TextEdit): TextEdit {
  const previous = notes[index - 1];
  const isShared = previous !== undefined && previous.text !== '' && previous.bodySpan.start === previous.bodySpan.end;
  if (!isShared) return edit;
  const { start } = notes[index]!.span;
  const gap = isLineStart(source, start) ? '\n' : '\n\n';
  const copy = `${gap}${bodyText(previous.text)}\n\n`.replaceAll('\n', eolOf(source));
  return { start, end: edit.end, text: copy + source.slice(start, edit.start) + edit.text };
}

/** Returns the edit that appends a removed note again. `before` is the file from which it was removed. */
export function restoreReaderNote(file: ParsedNotesFile, before: ParsedNotesFile, index: number): NotesFileEdit {
  const note = before.notes[index]!;
  const headingLine = before.source.slice(note.headingSpan.start, note.headingSpan.end);
  return appendNote(file, headingLine, note);
}

function refusalToEdit({ notes, omission }: ParsedNotesFile, index: number): NotesFileEdit | undefined {
  if (omission !== undefined) return refuseIncomplete(omission);
  const note = notes[index];
  if (note === undefined) return refuse('this note is no longer there');
  return note.torn ? refuse('this note has a merge conflict. Resolve it in the file') : undefined;
}

function refuseIncomplete(omission: string): NotesFileEdit {
  return refuse(`Faultline cannot parse the whole notes file, because ${omission}. Edit it as text`);
}

function isLineStart(source: string, offset: number): boolean {
  return offset === 0 || /[\r\n\uFEFF]/.test(source[offset - 1]!);
}

function isLineEnd(source: string, offset: number): boolean {
  return offset === source.length || /[\r\n]/.test(source[offset]!);
}

/** Returns the heading line of a note if the next note needs it too. */
function sharedHeading({ notes, source }: ParsedNotesFile, index: number): string[] {
  const { start, end } = notes[index]!.headingSpan;
  return notes[index + 1]?.headingSpan.start === start ? [source.slice(start, end)] : [];
}

/**
 * Sanitizes the text of a note for the file: demotes headings that would start a new note, escapes conflict markers and
 * author lines, and closes an open code fence.
 */
export function bodyText(text: string): string {
  const trimmed = text
    .replaceAll(/\r\n?/g, '\n')
    .replace(/^[ \t\n]*\n/, '')
    .trimEnd();
  const { lines, openFence } = linesOfNote(trimmed);
  const kept = withoutUnderlines(withUnwrappedAuthorLines(lines)).map(escapedLine);
  if (openFence !== undefined) kept.push(openFence);
  const body = kept.join('\n');
  return isOneNote(body) ? body : kept.map(indentedNoteStart).join('\n');
}

/** Whether a body stays one note, also under the legacy rule for code blocks (flat-code-fences.ts). */
function isOneNote(body: string): boolean {
  if (!mayHaveFence(body)) return true;
  const { notes, omission } = parseNotesFile(`## The whole run\n\n${body}\n`);
  return notes.length === 1 && omission === undefined;
}

/** Indents a line of code that looks like the start of a note. Such lines outside code are already escaped. */
function indentedNoteStart(line: string): string {
  return line.startsWith('## ') || looksLikeNoteStart(line) ? `    ${line}` : line;
}

function escapedLine({ text, isCode }: Line): string {
  // A formatter removes the indentation of text, but keeps an escape.
  if (/^(?:<{7}|={7}|>{7}|\|{7})/.test(text)) return isCode ? ` ${text}` : `\\${text}`;
  if (isCode) return text;
  if (parseHeading(text) !== undefined)
    return text.replace(/#+(\S?)/, (_, next: string) => (next === '' ? '###' : `### ${next}`));
  if (isAuthorRow(text)) return text.replace(/[*_]/, '\\$&');
  const indent = text.length - text.trimStart().length;
  const at = parseAuthorLine(text.slice(indent)) === undefined ? joinedAuthorLineAt(text.trimEnd()) : indent;
  return at < 0 ? text : `${text.slice(0, at)}\\${text.slice(at)}`;
}

/** Demotes the headings that are underlined with `=` or `-`, because a formatter can rewrite them with `#`. */
function withoutUnderlines(lines: readonly Line[]): Line[] {
  const result: Line[] = [];
  for (const line of lines) {
    const previous = result.at(-1);
    const isUnderline = !line.isCode && /^ {0,3}(?:=+|-+)[ \t]*$/.test(line.text);
    if (isUnderline && previous !== undefined && isParagraph(previous))
      result[result.length - 1] = { ...previous, text: `### ${previous.text.trim()}` };
    else result.push(line);
  }
  return result;
}

function isParagraph({ text, isCode }: Line): boolean {
  return !isCode && /^ {0,3}\S/.test(text) && !/^ *(?:#|\\?[>|=]|[-+*](?: |$)|\d+[.)] |-+\s*$)/.test(text);
}

function headingOf({ place, caption }: Pick<NewNote, 'place' | 'caption'>): string {
  const location = formatLocationHeading(place);
  const title = (caption ?? location) + sentSuffix(place) + spanSuffix(place, caption ?? '');
  if (title === location) return `## ${location}`;
  // A `>` can only occur inside a JSON string, where its escape keeps the comment open.
  return `## ${markdownText(title)} <!-- ${location.replaceAll('>', '\\u003e')} -->`;
}

function bodyParts(text: string): string[] {
  const body = bodyText(text);
  return body === '' ? [] : [body];
}

function eolOf(text: string): string {
  return /\r\n|\n|\r/.exec(text)?.[0] ?? '\n';
}

function refuse(message: string): NotesFileEdit {
  return { ok: false, message };
}
