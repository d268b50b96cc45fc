/** Splits a Markdown document into sections, and finds its runs and predictions at any depth. */
import { inlineText, isSpace } from '../../notes/markdown/inline';
import { isInsertedQuote } from '../../notes/markdown/inserted-quotes';
import { BLOCK_LANGUAGE } from '../../notes/user/block';
import type { Block, Inline } from '../../rpc/messages';
import { sequenceDiagramOf } from './diagram-block';
import type { DiagramBlock } from './diagram-block';
import { embeddedLinkOf } from './embedded-link';
import { leavesOf, partsOf } from '../../notes/markdown/leaves';
import type { Container, Leaf } from '../../notes/markdown/leaves';
import type { Pictures, ScenarioPicture } from './pictures';
import { parsePrediction } from '../../notes/markdown/written-questions';
import type { WrittenPrediction } from '../../notes/markdown/written-questions';

export interface Section {
  readonly title: string;
  readonly anchors: readonly string[];
  /** The text and the runs, in the author's order. */
  readonly content: (Leaf | RunReference)[];
  readonly predictions: WrittenPrediction[];
}

export type RunReference = {
  readonly caption?: string;
  /** The block of the document that embeds the run. */
  readonly source?: Block;
} &
  /** A `faultline` block, or a sequence diagram. */
  (
    | { readonly kind: 'block'; readonly text: string }
    | DiagramBlock
    | { readonly kind: 'link'; readonly path: string; readonly fragment: string }
    | ScenarioPicture
  );

/** A heading of level 1 or 2 starts a section, and so does a rule. */
export function outlineOf(leaves: readonly Leaf[], pictures: Pictures): Section[] {
  const sections: Section[] = [];
  const start = (title: string, anchors: string[]): void =>
    void sections.push({ title, anchors, content: [], predictions: [] });
  start('', []);
  for (const leaf of withoutHeadingItems(leaves.map(withoutRemarkHeading))) {
    const { block, path } = leaf;
    const { title, content, predictions } = sections.at(-1)!;
    const parsed = parsePrediction(block);
    const caption = captionOf(block, content.at(-1));
    if (parsed?.ok === true) predictions.push(parsed.prediction);
    else if (block.kind === 'heading' && block.level <= 2) start(inlineText(block.inline).trim(), [block.anchor]);
    else if (block.kind === 'rule' && path.length === 0) start(title, []);
    else if (caption !== undefined) content.push({ ...content.pop()!, caption });
    else content.push(...splitOffRuns(leaf, pictures));
  }
  for (const { content, predictions } of sections) {
    const asked = content.some((each) => 'kind' in each) ? [] : new Set(predictions.map(({ path }) => path));
    content.push(...[...asked].map((path) => ({ kind: 'link' as const, path, fragment: '' })));
  }
  return sections;
}

/** A heading in an inserted remark becomes bold text, because it would be the title of the document's later text. */
function withoutRemarkHeading(leaf: Leaf): Leaf {
  const { block, path } = leaf;
  if (block.kind !== 'heading' || !path.some(({ quote }) => quote !== undefined && isInsertedQuote(quote))) return leaf;
  return { ...leaf, block: { kind: 'paragraph', inline: [{ kind: 'strong', inline: block.inline }] } };
}

/** A list item that begins with a heading is a section, so its content is not indented. The heading keeps its number. */
function withoutHeadingItems(leaves: readonly Leaf[]): Leaf[] {
  const items = new Set<Container>();
  return leaves.map(({ block, path, shared }) => {
    const item = path.at(-1);
    if (block.kind === 'heading' && item?.list !== undefined && shared < path.length) {
      items.add(item);
      const number: Inline[] = item.list.ordered ? [{ kind: 'text', text: `${item.number}. ` }] : [];
      return { block: { ...block, inline: [...number, ...block.inline] }, path: [], shared: 0 };
    }
    const depth = path.findLastIndex((container) => items.has(container)) + 1;
    return { block, path: path.slice(depth), shared: Math.max(0, shared - depth) };
  });
}

/** Returns the leaf, unless it has nothing but runs, and then its runs. */
function splitOffRuns(leaf: Leaf, pictures: Pictures): (Leaf | RunReference)[] {
  const { block } = leaf;
  const run = runOf(block);
  if (run !== undefined) return [{ ...run, source: block }];
  const parts = partsOf(block).filter((part) => !isSpace(part) && part.kind !== 'break');
  const inserted = parts.flatMap((part) => {
    const picture = part.kind === 'image' ? pictures.get(part.src) : undefined;
    return picture?.kind === 'picture' ? [{ ...picture, source: block }] : [];
  });
  if (block.kind !== 'question')
    return inserted.length > 0 && inserted.length === parts.length ? inserted : [leaf, ...inserted];
  const text = (blocks: readonly Block[]): Block[] => blocks.filter((each) => runOf(each) === undefined);
  return [
    { ...leaf, block: { ...block, ask: text(block.ask), answer: text(block.answer) } },
    ...leavesOf([...block.ask, ...block.answer]).flatMap((each) => runOf(each.block) ?? []),
    ...inserted,
  ];
}

function runOf(block: Block): RunReference | undefined {
  if (block.kind === 'code' && block.language === BLOCK_LANGUAGE) return { kind: 'block', text: block.text };
  if (block.kind === 'code') return sequenceDiagramOf(block);
  const only = onlyPartOf(block);
  const link = only?.kind === 'link' ? embeddedLinkOf(only.href) : undefined;
  return link && { kind: 'link', ...link };
}

/** *Insert Diagram* writes an emphasized paragraph after its picture, and *Copy as Markdown* a link after its block. */
function captionOf(block: Block, previous: Leaf | RunReference | undefined): string | undefined {
  const [only, link] = [onlyPartOf(block), runOf(block)];
  if (only === undefined || previous === undefined || !('kind' in previous) || previous.caption !== undefined)
    return undefined;
  const isCaption =
    previous.kind === 'picture'
      ? only.kind === 'emphasis'
      : previous.kind === 'block' && link?.kind === 'link' && previous.text.includes(link.path);
  return isCaption ? inlineText([only]) : undefined;
}

function onlyPartOf(block: Block): Inline | undefined {
  return block.kind === 'paragraph' && block.inline.length === 1 ? block.inline[0] : undefined;
}
