/** Flattens the lists and quotes of a document, so that a page can end at any depth. */
import type { Block, Inline } from '../../rpc/messages';

/** A quote, or an item of a list. The leaves of one container share the object. */
export interface Container {
  readonly quote?: readonly Block[];
  readonly list?: Block & { readonly kind: 'list' };
  /** The number of an item in an ordered list. */
  readonly number?: number;
}

export interface Leaf {
  readonly block: Exclude<Block, { readonly kind: 'list' | 'quote' }>;
  /** The containers of the block, from the outermost. */
  readonly path: readonly Container[];
  /** The number of containers in `path` that an earlier leaf began. */
  readonly shared: number;
}

export function leavesOf(blocks: readonly Block[]): Leaf[] {
  const leaves: Leaf[] = [];
  const visit = (children: readonly Block[], path: readonly Container[]): void => {
    for (const block of children) {
      if (block.kind === 'quote') visit(block.blocks, [...path, { quote: block.blocks }]);
      else if (block.kind === 'list')
        block.items.forEach((item, k) => visit(item, [...path, { list: block, number: block.start + k }]));
      else leaves.push({ block, path, shared: sharedDepth(leaves.at(-1)?.path ?? [], path) });
    }
  };
  visit(blocks, []);
  return leaves;
}

export function sharedDepth(a: readonly Container[], b: readonly Container[]): number {
  return a.filter((container, depth) => container === b[depth]).length;
}

/** Returns the inline content of a block at all depths, in the order of the text. */
export function partsOf(block: Leaf['block']): Inline[] {
  const flat = (inline: readonly Inline[]): Inline[] =>
    inline.flatMap((part) => ('inline' in part ? flat(part.inline) : [part]));
  if ('inline' in block) return flat(block.inline);
  if (block.kind === 'table') return [block.head, ...block.rows].flat().flatMap(flat);
  if (block.kind !== 'question') return [];
  const choices = block.choices.flatMap(({ inline }) => flat(inline));
  return [...leavesOf([...block.ask, ...block.answer]).flatMap((leaf) => partsOf(leaf.block)), ...choices];
}
