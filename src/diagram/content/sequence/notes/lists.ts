/**
 * Words a change of a list so that it is true without the earlier changes. Brackets keep an id from reading as a count.
 *
 *     Queue: [1, 4] (not completed)          a short list
 *     Log: […, append 2] (new, committed)    the changed part of a longer one
 *     Log: [bread], [tea] was truncated      removed entries follow the list
 */
import { displayWidth } from '../../../../base/wording/text';
import type { Box, FigureHead } from '../../../../trace/figures/data';
import { describeBoxes } from '../../../../trace/figures/describe';
import { MAX_SHORT_LIST } from '../../../../trace/figures/reader';
import type { ListContext } from '../../../../trace/figures/reader';

type Words = FigureHead['words'];

/** Max width of the entries of a list that is printed whole. */
const MAX_WHOLE_WIDTH = 44;
const ELLIPSIS: Box = { text: '…', look: 'plain' };

export interface ListText {
  readonly text: string;
  /** The status of all entries in the text, or of all removed ones. '' if they differ. */
  readonly status: string;
  /** The text for a note that already has that status. */
  readonly withoutStatus: string;
}

export function listText(boxes: readonly Box[], list: ListContext, words: Words): ListText {
  const changed = boxes.filter(({ look }) => look === 'safe' || look === 'pending');
  const removed = boxes.filter(({ look }) => look === 'lost');
  const whole = shortListOf(list, words);
  const entriesText = (each: Words): string =>
    whole === undefined ? excerptText(changed, list, each) : bracketed(whole, each);
  const entries = entriesText(words);
  if (removed.length > 0) {
    const removal = removalText(removed, words);
    if (entries === '') return { text: removal, status: '', withoutStatus: removal };
    return { text: `${entries}, ${removal}`, status: words.lost, withoutStatus: entries };
  }
  const isSafe = (whole ?? changed).every(({ look }) => look === 'safe');
  return { text: entries, status: isSafe ? words.safe : '', withoutStatus: entriesText({ ...words, safe: '' }) };
}

export function removalText(removed: readonly Box[], words: Words): string {
  const entries = bracketed(removed, { ...words, lost: '' });
  return `${entries} ${removed.length === 1 ? 'was' : 'were'} ${words.lost}`;
}

/** Returns all entries, if they are few and short enough to be shown together. */
export function shortListOf({ whole }: ListContext, words: Words): readonly Box[] | undefined {
  if (whole === undefined || whole.length > MAX_SHORT_LIST) return undefined;
  return displayWidth(factored(whole, words).text) <= MAX_WHOLE_WIDTH ? whole : undefined;
}

/** An ellipsis stands for the entries before, between and after the changed ones. */
function excerptText(changed: readonly Box[], { length, first, last, isAddition }: ListContext, words: Words): string {
  if (changed.length === 0) return '';
  const entries = [...changed];
  if (last - first + 1 > changed.length) entries.splice(1, 0, ELLIPSIS);
  if (first > 0) entries.unshift(ELLIPSIS);
  if (last < length - 1) entries.push(ELLIPSIS);
  const isPartial = entries.length > changed.length;
  return bracketed(entries, words, isAddition && isPartial ? 'new' : '');
}

function bracketed(entries: readonly Box[], words: Words, remark = ''): string {
  if (entries.length === 0) return 'empty';
  const { text, shared } = factored(entries, words);
  const remarks = [remark, ...shared].filter((each) => each !== '');
  return remarks.length === 0 ? `[${text}]` : `[${text}] (${remarks.join(', ')})`;
}

/** Separates the note and the status that all entries share from the text of the entries. */
function factored(entries: readonly Box[], words: Words): { text: string; shared: string[] } {
  const listed = entries.filter((entry) => entry !== ELLIPSIS);
  const note = sharedValue(listed.map((entry) => entry.note));
  const look = sharedValue(listed.map((entry) => entry.look));
  const rest = entries.map((entry) => ({
    text: quotedIfNeeded(entry.text),
    note: note === undefined ? entry.note : undefined,
    look: look === undefined ? entry.look : 'plain',
  }));
  const status = look === undefined || look === 'plain' ? '' : words[look];
  return { text: describeBoxes(rest, { words }), shared: [note ?? '', status] };
}

/** A value with a comma would read as two entries. */
function quotedIfNeeded(value: string): string {
  return value.includes(', ') ? `“${value}”` : value;
}

function sharedValue<T>(values: readonly T[]): T | undefined {
  return values.every((value) => value === values[0]) ? values[0] : undefined;
}
