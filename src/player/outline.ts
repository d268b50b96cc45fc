/** Splits a Markdown document into sections, and finds its runs, images and predictions. */
import type { Token } from 'markdown-it';
import { parseMarkdown } from '../notes/markdown';
import { BLOCK_LANGUAGE } from '../notes/own/block';
import { decodePath, picturePath } from '../notes/own/picture-path';
import { runLinkOf } from '../notes/own/run-link';
import { inlineText, readPage } from '../notes/pages';
import { asQuestion } from '../notes/questions';
import type { Block, Question } from '../rpc/messages';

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

/** ``> **Predict** from `timer:2` in [Lost reply](lost.scenario.yaml): what comes next?``, with choices and an answer. */
export interface WrittenPrediction {
  readonly path: string;
  /** The first hidden event. */
  readonly event: string;
  readonly question: Question;
}

const FRONT_MATTER = /^\uFEFF?---\r?\n(?:[\w-]+:.*\r?\n(?:[ \t-].*\r?\n)*)+---\r?\n/;

const PREDICTION = /^\*\*Predict[.:]?\*\*[^`]*`([^`]+)`[^[]*\[[^\]]*\]\([^)]*\)(.*)/s;

/** A heading of level 1 or 2 starts a section, and so does a rule. */
export function outlineOf(source: string): Section[] {
  const markdown = source.replace(FRONT_MATTER, '');
  const inlines = inlineTokensByBlock(markdown);
  const sections: Section[] = [];
  const start = (title: string): void => void sections.push({ title, text: [], runs: [], predictions: [] });
  start('');
  let isAfterPicture = false;
  for (const [k, block] of readPage('', markdown).blocks.entries()) {
    const { title, text, runs, predictions } = sections.at(-1)!;
    const tokens = inlines[k]!.flatMap(({ children }) => children ?? []).filter((token) => !isBlank(token));
    const [run, prediction] = [runOf(block, tokens), predictionOf(block, inlines[k]![0])];
    const isCaption = isAfterPicture && block.kind === 'paragraph' && isEnclosed(tokens, 'em');
    isAfterPicture = run?.kind === 'picture';
    if (block.kind === 'heading' && block.level <= 2) start(inlineText(block.inline));
    else if (block.kind === 'rule') start(title);
    // *Copy as Markdown* writes a link after a block of the same run.
    else if (run?.kind === 'link' && isRepeated(run.path, runs.at(-1))) text.push(block);
    else if (run !== undefined) runs.push(run);
    else if (prediction !== undefined) predictions.push(prediction);
    else if (!isCaption) text.push(...withImages(block, tokens));
  }
  return sections;
}

/** Returns the path of a local image, or undefined for a URL. */
export function localPathOf({ src }: Image): string | undefined {
  return /^(?:[a-z][\w+.-]+:|\/\/)/i.test(src) ? undefined : decodePath(src);
}

/** Returns the inline tokens of each top-level block. Blocks omit images, and links to bundled scenarios. */
function inlineTokensByBlock(markdown: string): Token[][] {
  const blocks: Token[][] = [];
  for (const token of parseMarkdown(markdown)) {
    if (token.level === 0 && token.nesting >= 0) blocks.push([]);
    if (token.type === 'inline') blocks.at(-1)!.push(token);
  }
  return blocks;
}

function isBlank({ type, content }: Token): boolean {
  return type === 'softbreak' || (type === 'text' && content.trim() === '');
}

function isEnclosed(tokens: readonly Token[], tag: 'link' | 'em'): boolean {
  return (
    tokens[0]?.type === `${tag}_open` && tokens.findIndex(({ type }) => type === `${tag}_close`) === tokens.length - 1
  );
}

/** Images follow their block, and replace a paragraph that has nothing else. */
function withImages(block: Block, tokens: readonly Token[]): (Block | Image)[] {
  const images = tokens.flatMap((token): Image[] =>
    token.type === 'image' ? [{ kind: 'image', src: String(token.attrGet('src')), alt: token.content }] : [],
  );
  return block.kind === 'paragraph' && images.length === tokens.length ? images : [block, ...images];
}

function runOf(block: Block, tokens: readonly Token[]): RunReference | undefined {
  if (block.kind === 'code' && block.language === BLOCK_LANGUAGE) return { kind: 'block', text: block.text };
  if (block.kind === 'code' && block.language === 'mermaid' && /^\s*sequenceDiagram\b/m.test(block.text))
    return { kind: 'mermaid', text: block.text };
  if (block.kind !== 'paragraph') return undefined;
  const picture = tokens.length === 1 ? picturePath(String(tokens[0]!.attrGet('src'))) : undefined;
  if (picture !== undefined) return { kind: 'picture', path: picture };
  const link = isEnclosed(tokens, 'link') ? runLinkOf(String(tokens[0]!.attrGet('href'))) : undefined;
  return link && { kind: 'link', ...link };
}

function isRepeated(path: string, previous: RunReference | undefined): boolean {
  return previous?.kind === 'block' && previous.text.includes(path);
}

function predictionOf(block: Block, first: Token | undefined): WrittenPrediction | undefined {
  const [, event, ask] = PREDICTION.exec(first?.content ?? '') ?? [];
  if (block.kind !== 'quote' || event === undefined) return undefined;
  const path = runLinkOf(String(first!.children!.find(({ type }) => type === 'link_open')?.attrGet('href')))?.path;
  const question = asQuestion([...readPage('', `**Question** ${ask!}`).blocks, ...block.blocks.slice(1)], '');
  return path === undefined || question === undefined || question.choices.length === 0
    ? undefined
    : { path, event, question };
}
