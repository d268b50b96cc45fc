/** Splits a Markdown document into sections, and finds its runs, images and predictions. */
import { parseMarkdown } from '../notes/markdown';
import { BLOCK_LANGUAGE } from '../notes/own/block';
import { decodePath, picturePath } from '../notes/own/picture-path';
import { runLinkOf } from '../notes/own/run-link';
import { inlineText, readPage } from '../notes/pages';
import { asQuestion } from '../notes/questions';
import type { Block, Inline, Question } from '../rpc/messages';

export interface Section {
  readonly title: string;
  readonly text: (Block | Image)[];
  readonly runs: RunReference[];
  readonly predictions: WrittenPrediction[];
}

export interface Image {
  readonly kind: 'image';
  readonly src: string;
  readonly alt: string;
}

export type RunReference =
  /** A `faultline` block, or a Mermaid sequence diagram. */
  | { readonly kind: 'block' | 'mermaid'; readonly text: string }
  | { readonly kind: 'link'; readonly path: string; readonly fragment: string }
  /** The picture that *Insert Diagram* wrote. */
  | { readonly kind: 'picture'; readonly path: string };

/** ``> **Predict** from `timer:1` in [Lost reply](lost.scenario.yaml): what comes next?``, with choices and an answer. */
export interface WrittenPrediction {
  readonly path: string;
  /** The first hidden event. */
  readonly event: string;
  readonly question: Question;
}

const FRONT_MATTER = /^\uFEFF?---\r?\n(?:[\w-]+:.*\r?\n(?:[ \t-].*\r?\n)*)+---\r?\n/;

/** A heading of level 1 or 2 starts a section, and so does a rule. */
export function outlineOf(source: string): Section[] {
  const markdown = source.replace(FRONT_MATTER, '');
  const images = imagesByBlock(markdown);
  const sections: Section[] = [];
  const start = (title: string): void => void sections.push({ title, text: [], runs: [], predictions: [] });
  start('');
  let isAfterPicture = false;
  for (const [k, block] of readPage('', markdown).blocks.entries()) {
    const { title, text, runs, predictions } = sections.at(-1)!;
    const { all, isAlone } = images[k]!;
    const picture = isAlone && all.length === 1 ? picturePath(all[0]!.src) : undefined;
    const [run, prediction] = [runOf(block), predictionOf(block)];
    const isCaption = isAfterPicture && onlyInlineOf(block)?.kind === 'emphasis';
    isAfterPicture = picture !== undefined;
    if (block.kind === 'heading' && block.level <= 2) start(inlineText(block.inline));
    else if (block.kind === 'rule') start(title);
    else if (picture !== undefined) runs.push({ kind: 'picture', path: picture });
    // *Copy as Markdown* writes a link after a block of the same run.
    else if (run?.kind === 'link' && isRepeated(run.path, runs.at(-1))) text.push(block);
    else if (run !== undefined) runs.push(run);
    else if (prediction !== undefined) predictions.push(prediction);
    else if (!isCaption) text.push(...(isAlone ? [] : [block]), ...all);
  }
  return sections;
}

/** Returns the path of a local image, or undefined for a URL. */
export function localPathOf({ src }: Image): string | undefined {
  return /^(?:[a-z][\w+.-]+:|\/\/)/i.test(src) ? undefined : decodePath(src);
}

/** Returns the images of each top-level block. `isAlone` is true for a paragraph that has nothing else. */
function imagesByBlock(markdown: string): { all: Image[]; isAlone: boolean }[] {
  const blocks: { all: Image[]; isAlone: boolean }[] = [];
  for (const { level, nesting, type, children } of parseMarkdown(markdown)) {
    if (level === 0 && nesting >= 0) blocks.push({ all: [], isAlone: type === 'paragraph_open' });
    for (const child of children ?? []) {
      const block = blocks.at(-1)!;
      if (child.type === 'image')
        block.all.push({ kind: 'image', src: String(child.attrGet('src')), alt: child.content });
      else if (child.content.trim() !== '') block.isAlone = false;
    }
  }
  return blocks;
}

function runOf(block: Block): RunReference | undefined {
  if (block.kind === 'code' && block.language === BLOCK_LANGUAGE) return { kind: 'block', text: block.text };
  if (block.kind === 'code' && block.language === 'mermaid' && /^\s*sequenceDiagram\b/m.test(block.text))
    return { kind: 'mermaid', text: block.text };
  const only = onlyInlineOf(block);
  const link = only?.kind === 'link' ? runLinkOf(only.href) : undefined;
  return link && { kind: 'link', ...link };
}

function isRepeated(path: string, previous: RunReference | undefined): boolean {
  return previous?.kind === 'block' && previous.text.includes(path);
}

function onlyInlineOf(block: Block): Inline | undefined {
  return block.kind === 'paragraph' && block.inline.length === 1 ? block.inline[0] : undefined;
}

function predictionOf(block: Block): WrittenPrediction | undefined {
  const [first, ...rest] = block.kind === 'quote' ? block.blocks : [];
  const inline = first?.kind === 'paragraph' ? first.inline : [];
  if (inline[0]?.kind !== 'strong' || !/^Predict[.:]?$/.test(inlineText([inline[0]]))) return undefined;
  const at = inline.findIndex(({ kind }) => kind === 'link');
  const [link, event] = [inline[at], inline.slice(0, at).find(({ kind }) => kind === 'code')];
  const path = link?.kind === 'link' ? runLinkOf(link.href)?.path : undefined;
  const keyword: Inline = { kind: 'strong', inline: [{ kind: 'text', text: 'Question' }] };
  const question = asQuestion([{ kind: 'paragraph', inline: [keyword, ...inline.slice(at + 1)] }, ...rest], '');
  if (path === undefined || event === undefined || question === undefined || question.choices.length === 0)
    return undefined;
  return { path, event: inlineText([event]), question };
}
