/** Reads the inserted pictures and remarks of a document. */
import type { Token } from 'markdown-it';
import { fingerprintOf } from '../../base/hash';
import { parseUncommentedLabel } from '../../old-forms/uncommented-remark';
import { isInsertedQuoteAt, quoteOf, remarkBody } from '../markdown/inserted-quotes';
import { parseMarkdown } from '../markdown/markdown';
import { END_MARKER, isRemarkComment } from '../markdown/quote-labels';
import { blockAt } from '../markdown/repeated-blocks';
import { isSameAuthor } from '../user/notes-name';
import { picturePathOf } from '../user/picture-path';
import { parseComment } from './remark-comment';
import type { RemarkComment } from './remark-comment';

export interface LinkedPicture {
  readonly path: string;
  /** The zero-based first line of its paragraph. */
  readonly line: number;
  /** The number of headings above it. */
  readonly section: number;
}

export interface InsertedRemark {
  readonly author: string | undefined;
  readonly letter: string | undefined;
  readonly comment: RemarkComment | undefined;
  /** Whether the remark has the current form, but no readable comment. */
  readonly isDamaged: boolean;
  /** The step in the label of a remark without a comment. */
  readonly location: string | undefined;
  /** The text without markup, on one line. */
  readonly words: string;
  /** The fingerprint of the text with its markup. A Markdown formatter does not change it. */
  readonly textKey: string;
  /** Zero-based. `end` is exclusive. */
  readonly line: number;
  readonly end: number;
  /** The previous inserted picture in the same section. */
  readonly picture: LinkedPicture | undefined;
}

export interface Insertions {
  readonly pictures: readonly LinkedPicture[];
  readonly remarks: readonly InsertedRemark[];
}

export const UNSIGNED = 'Reader’s note';
const LABEL = /^(?:([A-Z]{1,3}) · )?(.+?)(?: \((?:(?:at|under) “|at the |(?:on )?lane |hidden node |in \w+ “).*\))?:$/;

export function insertionsIn(markdown: string): Insertions {
  const hasAny = /\*\*(?:Remark by|My remark|[A-Z]+ ·)|<!--\s*remark|\.faultline\.svg/.test(markdown);
  return insertionsOf(hasAny ? parseMarkdown(markdown) : []);
}

export function remarksIn(markdown: string): readonly InsertedRemark[] {
  return insertionsIn(markdown).remarks;
}

export function insertionsOf(tokens: readonly Token[]): Insertions {
  const pictures: LinkedPicture[] = [];
  const remarks: InsertedRemark[] = [];
  let [section, line] = [0, 0];
  for (const [at, { type, map, children }] of tokens.entries()) {
    line = map?.[0] ?? line;
    if (type === 'heading_open') section++;
    for (const path of (children ?? []).flatMap((child) => picturePathOf(child) ?? []))
      pictures.push({ path, line, section });
    const remark = isInsertedQuoteAt(tokens, at) ? parseRemark(blockAt(tokens, at)) : undefined;
    const picture = pictures.at(-1)?.section === section ? pictures.at(-1) : undefined;
    if (remark !== undefined) remarks.push({ ...remark, picture });
  }
  return { pictures, remarks };
}

/** Returns the content that a note has once it is inserted. */
export function contentOfNote(text: string): Pick<InsertedRemark, 'words' | 'textKey'> {
  return (
    parseRemark(parseMarkdown(quoteOf(`A · ${UNSIGNED}`, remarkBody(text)))) ?? {
      words: text,
      textKey: fingerprintOf(text),
    }
  );
}

/** Returns the text of an inserted quote with its label, on one line and without its last comment. */
export function wordsOfQuote(quote: readonly Token[]): string {
  return wordsOf(quote.flatMap((token) => token.children ?? token).flatMap(withoutComment));
}

/** Returns the fingerprint of an inserted quote with its markup. A Markdown formatter does not change it. */
export function quoteFingerprint(quote: readonly Token[]): string {
  return textKeyOf(quote.flatMap((token) => token.children ?? token).flatMap(withoutComment));
}

/** An unsigned note or remark can be anybody's. */
export function mayShareAuthor(a: string | undefined, b: string | undefined): boolean {
  return a === undefined || b === undefined || isSameAuthor(a, b);
}

function parseRemark(quote: readonly Token[]): Omit<InsertedRemark, 'picture'> | undefined {
  const parts = quote.flatMap((token) => token.children ?? token);
  const labelEnd = /^(?:\*\*|__)/.test(quote[2]?.content ?? '')
    ? parts.findIndex(({ type }) => type === 'strong_close') + 1
    : 0;
  const label = wordsOf(parts.slice(0, labelEnd));
  const html = parts.findLast(isRemarkComment)?.content;
  const old = html === undefined ? parseUncommentedLabel(label) : undefined;
  const [, letter, name] = LABEL.exec(label) ?? [];
  if (old === undefined && html === undefined && letter === undefined) return undefined;
  const author = old === undefined ? name : old.author;
  const comment = html === undefined ? undefined : parseComment(html);
  const body = parts.slice(labelEnd).flatMap(withoutComment);
  return {
    author: author === UNSIGNED ? undefined : author,
    letter,
    comment,
    isDamaged: old === undefined && comment === undefined,
    location: old?.location,
    words: wordsOf(body),
    textKey: textKeyOf(body),
    line: quote[0]!.map![0],
    end: quote[0]!.map![1],
  };
}

/** Text that a reader has typed after the comment is a part of the remark. */
function withoutComment(token: Token): Token[] {
  const isOnlyComment = isRemarkComment(token) && !/-->\s*\S/.test(token.content);
  return isOnlyComment || END_MARKER.test(token.content) ? [] : [token];
}

function textKeyOf(tokens: readonly Token[]): string {
  return fingerprintOf(wordsOf(tokens) + tokens.map(markupOf).join(''));
}

function wordsOf(tokens: readonly Token[]): string {
  const texts = tokens.map(({ type, block, content }) => (block || type.endsWith('break') ? ` ${content} ` : content));
  return texts.join('').replace(/\s+/g, ' ').trim().normalize();
}

function markupOf(token: Token): string {
  if (token.nesting < 0 || token.type === 'softbreak') return '';
  return token.tag + String(token.attrGet('href') ?? token.attrGet('src') ?? '');
}
