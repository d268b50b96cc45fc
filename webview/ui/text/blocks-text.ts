/** Converts Markdown blocks to one line of plain text. */
import type { Block, Inline } from '../../../src/rpc/messages';

/** A full stop makes a screen reader pause, so that a list item or a note does not run into the next one. */
export function withFullStop(text: string): string {
  return text === '' || /[.!?…:;,][”"»)]?$/.test(text) ? text : `${text}.`;
}

export function blocksText(blocks: readonly Block[]): string {
  return blocks
    .map((block) =>
      withFullStop(
        blockText(block)
          .replace(/[\n\t]+/g, ' ')
          .trim(),
      ),
    )
    .join(' ');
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
