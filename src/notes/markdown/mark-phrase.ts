/** Marks the highlighted phrase of a note, whose source has no markup for it. */
import { withoutInlineMarkup } from '../../base/markdown/inline-markup';
import type { Block, Inline } from '../../rpc/messages';
import { inlineText } from './inline';

/** Marks the first occurrence in each paragraph. Emphasis, code and links are marked as a whole. */
export function markPhrase(blocks: readonly Block[], phrase: string): Block[] {
  return blocks.map((block) => {
    if (block.kind === 'list') return { ...block, items: block.items.map((item) => markPhrase(item, phrase)) };
    if (block.kind === 'quote') return { ...block, blocks: markPhrase(block.blocks, phrase) };
    return 'inline' in block ? { ...block, inline: markInline(block.inline, phrase) } : block;
  });
}

function markInline(parts: readonly Inline[], phrase: string): readonly Inline[] {
  const texts = parts.map((part) => (part.kind === 'text' ? part.text : inlineText([part])));
  const whole = texts.join('');
  const shown = whole.includes(phrase) ? phrase : withoutInlineMarkup(phrase);
  const start = whole.indexOf(shown);
  if (start < 0 || shown === '') return parts;
  const before: Inline[] = [];
  const marked: Inline[] = [];
  const after: Inline[] = [];
  let offset = 0;
  for (const [k, part] of parts.entries()) {
    const text = texts[k]!;
    const from = Math.max(0, start - offset);
    const to = start + shown.length - offset;
    offset += text.length;
    if (to <= 0) after.push(part);
    else if (offset <= start) before.push(part);
    else if (part.kind !== 'text') marked.push(part);
    else {
      before.push({ kind: 'text', text: text.slice(0, from) });
      marked.push({ kind: 'text', text: text.slice(from, to) });
      after.push({ kind: 'text', text: text.slice(to) });
    }
  }
  return [...before, { kind: 'mark', inline: marked }, ...after];
}
