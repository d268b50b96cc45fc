/** Converts Markdown blocks to one line of plain text. */
import { truncatedLine } from '../../../src/base/wording/text';
import type { Block, Inline, PinnedNote } from '../../../src/rpc/messages';

/** A full stop makes a screen reader pause, so that a list item or a note does not run into the next one. */
export function withFullStop(text: string): string {
  return text === '' || /[.!?…:;,][”"»)]?$/.test(text) ? text : `${text}.`;
}

/** The line breaks of a note become spaces, also in plain text, which has no blocks. */
export function noteLine({ blocks, text = '' }: Pick<PinnedNote, 'blocks' | 'text'>, maxChars: number): string {
  return truncatedLine((blocks === undefined ? text : blocksText(blocks)).replace(/[\r\n\t]+/g, ' '), maxChars);
}

function blocksText(blocks: readonly Block[]): string {
  return blocks.map((block) => withFullStop(blockText(block).trim())).join(' ');
}

function blockText(block: Block): string {
  switch (block.kind) {
    case 'heading':
    case 'paragraph':
      return inlineText(block.inline);
    case 'code':
      return block.text;
    case 'list':
      return blocksText(block.items.flat());
    case 'quote':
      return blocksText(block.blocks);
    case 'table':
      return [block.head, ...block.rows].map((row) => withFullStop(row.map(inlineText).join(', '))).join(' ');
    case 'question':
      // The answer is collapsed on the screen.
      return blocksText(block.ask);
    case 'rule':
      return '';
  }
}

export function inlineText(inline: readonly Inline[]): string {
  return inline.map(partText).join('');
}

function partText(part: Inline): string {
  if (part.kind === 'break') return ' ';
  return 'inline' in part ? inlineText(part.inline) : part.text;
}
