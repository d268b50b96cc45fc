/** A note that is about to be inserted, and its Markdown. */
import { addTo } from '../../base/structures/collections';
import { countText } from '../../base/wording/count';
import { truncatedLine } from '../../base/wording/text';
import { quoteOf, remarkBody } from '../markdown/inserted-quotes';
import { parseMarkdown } from '../markdown/markdown';
import { literalText } from '../markdown/markdown-text';
import { REMARK_NOTICE_ORDER, remarkNotices } from '../markdown/obsidian-comments';
import type { ReaderNote } from '../user/notes-file';
import { UNSIGNED, contentOfNote } from './inserted-remarks';
import { authorKeyOf, formatComment } from './remark-comment';

export interface Remark extends Pick<ReaderNote, 'author' | 'text' | 'isPrivate'> {
  readonly isOwn: boolean;
  /** -1 for a lane or the whole run. */
  readonly event: number;
  readonly address: string;
  /** `step 3, “The reply is lost”`, `lane shop` or `whole run`, as in the label of a remark without a comment. */
  readonly location: string;
  /** Replaces the letter in the label: `at “The reply is lost”` or `lane shop`. Undefined for the whole run. */
  readonly description: string | undefined;
}

const MAX_CAPTION_CHARS = 80;

export function quotedCaption(caption: string): string {
  return `“${truncatedLine(caption.replace(/\s+/g, ' ').replace(/\.$/, ''), MAX_CAPTION_CHARS)}”`;
}

export function remarkQuote(
  { author, text, address, description }: Pick<Remark, 'author' | 'text' | 'address' | 'description'>,
  run: string,
  letter?: string,
): string {
  const name = author ?? UNSIGNED;
  const described = description === undefined ? name : `${name} (${description})`;
  const comment = formatComment(
    { run, author: authorKeyOf(author), text: contentOfNote(text).textKey, address },
    letter,
  );
  return quoteOf(
    literalText(letter === undefined ? described : `${letter} · ${name}`),
    `${withoutRepeatedBlankLines(remarkBody(text))}\n${comment}`,
  );
}

/** Returns one warning for each effect of `%%`. An export cannot warn later, because a remark has no delimiters. */
export function delimiterWarnings(remarks: readonly Pick<Remark, 'author' | 'text' | 'location'>[]): string[] {
  const subjects = new Map<string, string[]>();
  for (const { author, text, location } of remarks)
    for (const notice of remarkNotices(text))
      addTo(subjects, notice, `${author === undefined ? 'The unsigned note' : `The note by ${author}`} (${location})`);
  // A collapsed notification shows only its first sentence.
  const byHarm = [...subjects].sort(([a], [b]) => REMARK_NOTICE_ORDER.indexOf(a) - REMARK_NOTICE_ORDER.indexOf(b));
  return byHarm.map(([notice, [first, ...others]]) => {
    const more = others.length === 0 ? '' : `, like ${countText(others.length, 'other note')},`;
    return `${first!}${more} ${notice}`;
  });
}

/** An omitted comment leaves its line breaks. The result has the same blocks, and therefore the same fingerprint. */
function withoutRepeatedBlankLines(markdown: string): string {
  const leaves = parseMarkdown(markdown).flatMap(({ nesting, map }) => (nesting === 0 && map !== null ? [map] : []));
  const lines = markdown.split(/\r\n|[\r\n]/);
  const isBlank = (line: number): boolean => /^[ \t]*$/.test(lines[line]!);
  const isInLeaf = (line: number): boolean => leaves.some(([start, end]) => start <= line && line < end);
  // Line 0 continues the line of the label, so it is never blank in the remark.
  return lines.filter((_, line) => line < 2 || !isBlank(line) || !isBlank(line - 1) || isInLeaf(line)).join('\n');
}
