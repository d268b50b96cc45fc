/** Splits a section into pages that fit a projector or a phone. Heights are estimated, in lines of text. */
import { inlineText } from '../../notes/markdown/inline';
import { isInsertedQuote } from '../../notes/markdown/inserted-quotes';
import { isReport } from '../../notes/remarks/recording-text';
import { partsOf } from '../../notes/markdown/leaves';
import type { Leaf } from '../../notes/markdown/leaves';
import type { RunReference } from './outline';
import type { Pictures } from './pictures';

/** A page of text, or a run with the short text before it. */
export interface Slide {
  readonly title: string;
  /** Whether an earlier slide has the heading of the title. */
  readonly isContinued: boolean;
  /** The anchors of the slide's headings. */
  readonly anchors: string[];
  readonly leaves: Leaf[];
  run?: RunReference;
}

const PAGE_LINES = 19.5;
/** A longer text gets a page of its own, before its diagram. */
const INTRO_LINES = 4.5;
const LINE_CHARS = 80;
const INDENT_CHARS = 4;
const GAP_LINES = 0.35;
const IMAGE_LINES = 12;

export function paginate(content: readonly (Leaf | RunReference)[], title: string, pictures: Pictures): Slide[] {
  const heights = content.map((each) => ('block' in each ? heightOf(each, pictures) : 0));
  const remarks = recordingRemarks(content, pictures);
  // A picture needs the space of its remarks, which never start a page.
  for (const [remark, picture] of remarks)
    [heights[picture], heights[remark]] = [heights[picture]! + heights[remark]!, 0];
  const slides: Slide[] = [];
  let [latestTitle, used, hasText] = [title, 0, false];
  const start = (isContinued: boolean): void => {
    slides.push({ title: latestTitle, isContinued, anchors: [], leaves: [] });
    [used, hasText] = [0, false];
  };
  start(false);
  for (const [k, item] of content.entries()) {
    const { leaves, run } = slides.at(-1)!;
    if (!('block' in item)) {
      if (run !== undefined || used > INTRO_LINES || !leaves.every(fitsBesideRun)) start(true);
      slides.at(-1)!.run = item;
      continue;
    }
    const { block } = item;
    const isHeading = block.kind === 'heading';
    if (isHeading) latestTitle = inlineText(block.inline).trim();
    const overflows = hasText && !remarks.has(k) && used + neededHeight(content, heights, k) > PAGE_LINES;
    const isBreak = run !== undefined || overflows;
    if (isBreak) start(!isHeading);
    if (isHeading) slides.at(-1)!.anchors.push(block.anchor);
    // A heading that starts a page is its title.
    if (isHeading && isBreak) continue;
    slides.at(-1)!.leaves.push(item);
    used += heights[k]!;
    hasText ||= !isHeading;
  }
  return content.length === 0 ? [] : slides;
}

/** Maps the index of each leaf of the quotes directly below the picture of a recording to the index of that picture. */
function recordingRemarks(content: readonly (Leaf | RunReference)[], pictures: Pictures): Map<number, number> {
  const remarks = new Map<number, number>();
  let picture: number | undefined;
  for (const [k, item] of content.entries()) {
    const leaf = 'block' in item ? item : undefined;
    const isRemark = leaf?.path.some(({ quote }) => quote !== undefined && !isReport(quote)) === true;
    if (leaf !== undefined && showsRecording(leaf, pictures)) picture = k;
    else if (picture !== undefined && isRemark) remarks.set(k, picture);
    else picture = undefined;
  }
  return remarks;
}

function showsRecording({ block }: Leaf, pictures: Pictures): boolean {
  return partsOf(block).some((part) => part.kind === 'image' && pictures.get(part.src)?.marker?.source === 'recording');
}

/** Returns the space that a leaf needs to stay on the current page: with its section, or with the rest of its item. */
function neededHeight(content: readonly (Leaf | RunReference)[], heights: readonly number[], at: number): number {
  const { block, path, shared } = content[at] as Leaf;
  let height = heights[at]!;
  for (let k = at + 1; k < content.length && height <= PAGE_LINES; k++) {
    const next = content[k]!;
    if (!('block' in next)) return block.kind === 'heading' ? Infinity : height;
    const belongs =
      block.kind === 'heading'
        ? next.block.kind !== 'heading' || next.block.level > block.level
        : shared < path.length && next.path[shared] === path[shared];
    if (!belongs) break;
    height += heights[k]!;
  }
  // An item that no page can hold begins on a page that is at most half full.
  return height <= PAGE_LINES || block.kind === 'heading' ? height : Math.max(heights[at]!, PAGE_LINES / 2);
}

/** Whether a slide starts with the diagram of the previous text, or with a quote about the previous diagram. */
export function belongsToPrevious({ isContinued, leaves: [first] }: Slide): boolean {
  return isContinued && (first === undefined || isAboutPreviousRun(first));
}

/** Whether a leaf is part of an inserted rule or remark. */
function isAboutPreviousRun({ path }: Leaf): boolean {
  return path.some(({ quote }) => quote !== undefined && isInsertedQuote(quote));
}

function fitsBesideRun(leaf: Leaf): boolean {
  const { kind } = leaf.block;
  return !isAboutPreviousRun(leaf) && (kind === 'paragraph' || kind === 'heading');
}

function heightOf({ block, path }: Leaf, pictures: Pictures): number {
  if (block.kind === 'code') return block.text.split('\n').length;
  const parts = partsOf(block);
  const images = parts.filter((part) => part.kind === 'image' && pictures.get(part.src)?.kind === 'image').length;
  const breaks = parts.filter(({ kind }) => kind === 'break').length;
  const lines = Math.ceil(inlineText(parts).length / Math.max(20, LINE_CHARS - INDENT_CHARS * path.length));
  const rows =
    block.kind === 'table'
      ? 1.4 * (block.rows.length + 1)
      : block.kind === 'question'
        ? block.choices.length + lines + 2
        : 0;
  return Math.max(lines, rows) + breaks + images * IMAGE_LINES + (block.kind === 'heading' ? 1 : GAP_LINES);
}
