/** Converts the Markdown of a note into blocks or into plain text. */
import { withByline } from '../../base/wording/byline';
import type { Block, PinnedNote } from '../../rpc/messages';
import { inlineText } from './inline';
import { isSafeHref } from './links';
import { BUNDLED_PREFIX } from '../user/notes-title';
import { runLinkOf } from '../user/run-link';
import { readPage } from './pages';
import { markPhrase } from './mark-phrase';

/** Returns undefined for plain text, which needs no blocks. */
export function markdownBlocks(text: string, highlightedPhrase?: string): readonly Block[] | undefined {
  const { blocks } = readPage('', text, (href) => isSafeHref(href) || isBundledRunLink(href));
  if (highlightedPhrase !== undefined) return markPhrase(blocks, highlightedPhrase);
  const [first, ...rest] = blocks;
  const [only, ...others] = first?.kind === 'paragraph' && rest.length === 0 ? first.inline : [];
  const isPlain = only?.kind === 'text' && others.length === 0 && only.text === joinedLines(text);
  return isPlain || text.trim() === '' ? undefined : blocks;
}

function joinedLines(text: string): string {
  return text.trim().replace(/\s+/g, (space) => (space.includes('\n') ? ' ' : space));
}

function isBundledRunLink(href: string): boolean {
  return href.startsWith(BUNDLED_PREFIX) && runLinkOf(href) !== undefined;
}

/** Returns the notes that have a text, without its Markdown markup, for a picture that lists them. */
export function plainNotes(notes: readonly PinnedNote[]): { event: number; text: string }[] {
  return notes.flatMap((note) => {
    const { event, text } = note;
    return text === undefined ? [] : { event, text: withByline(textOfBlocks(readPage('', text).blocks), note) };
  });
}

function textOfBlocks(blocks: readonly Block[]): string {
  return blocks.map(blockText).join(' ');
}

function blockText(block: Block): string {
  if ('inline' in block) return inlineText(block.inline);
  if (block.kind === 'code') return block.text;
  if (block.kind === 'table') return [block.head, ...block.rows].flat().map(inlineText).join(' ');
  if (block.kind === 'question') return textOfBlocks(block.ask);
  return textOfBlocks(block.kind === 'list' ? block.items.flat() : block.kind === 'quote' ? block.blocks : []);
}
