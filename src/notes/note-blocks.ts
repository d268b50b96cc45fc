/** Parses the text of a note into blocks. Returns undefined for plain text, which needs none. */
import type { Block } from '../rpc/messages';
import { readPage } from './pages';

export function markdownBlocks(text: string): readonly Block[] | undefined {
  const { blocks } = readPage('', text);
  const [first, ...rest] = blocks;
  const [only, ...others] = first?.kind === 'paragraph' && rest.length === 0 ? first.inline : [];
  const isPlain = only?.kind === 'text' && others.length === 0 && only.text === text.trim().replace(/\s*\n\s*/g, ' ');
  return isPlain || text.trim() === '' ? undefined : blocks;
}
