/** Reads a Markdown document of a deck, with the line at which each of its blocks is. */
import { grouped } from '../../base/wording/count';
import { damageNotice, repairText } from '../../notes/encoding/repair';
import { containsLine, notesChapters, partsOfChapter } from '../../notes/matching/notes-chapters';
import { withBlankFrontMatter } from '../../notes/matching/study-blocks';
import { checkComments, commentWarnings, withoutObsidianComments } from '../../notes/markdown/obsidian-comments';
import { checkMergeConflict } from '../../notes/markdown/merge-conflict';
import { MAX_PAGE_CHARS, readDocument } from '../../notes/markdown/pages';
import type { LineRange } from '../../notes/markdown/pages';
import type { Block } from '../../rpc/messages';
import { PageError } from '../../workspace/page-error';
import type { Environment } from '../../workspace/environment';
import { lettersOnlyOf, withoutPrivateRemarks } from '../../workspace/review/private-remarks';
import type { PrivateRemarks } from '../../workspace/review/private-remarks';
import { leavesOf } from '../../notes/markdown/leaves';
import type { Leaf } from '../../notes/markdown/leaves';
import { outlineOf } from './outline';
import type { Section } from './outline';
import { loadPictures } from './pictures';

export interface MarkdownSource extends Awaited<ReturnType<typeof loadPictures>> {
  /** The text of the file. */
  readonly written: string;
  /** The text without Obsidian comments and undecided private remarks. */
  readonly markdown: string;
  /** The private remarks of the selected chapter. */
  readonly privateRemarks: PrivateRemarks;
  readonly leaves: readonly Leaf[];
  readonly sections: readonly Section[];
  /** Whether a zero-based line is in the selected chapter or its footnotes. `markdown` is always the whole file. */
  includesLine(line: number): boolean;
  /** Returns the zero-based lines of a block, or of the heading with this anchor. */
  linesOf(block: Block | string): LineRange | undefined;
}

/** Rejects with a `PageError` if the file cannot be read, is too long, or lacks the selected chapter. */
export async function readMarkdown(environment: Environment, file: string, chapter?: number): Promise<MarkdownSource> {
  const { text: written, codePage } = repairText(await environment.readText(file));
  if (written.length > MAX_PAGE_CHARS)
    throw new PageError(`the file has ${grouped(written.length)} characters; the limit is ${grouped(MAX_PAGE_CHARS)}`);
  checkMergeConflict(environment.nameOf(file), written);
  const { text: visible, notices } = withoutObsidianComments(written, bodyOf(written));
  // An unpaired delimiter can hide text of any chapter.
  checkComments(
    environment.nameOf(file),
    notices.filter(({ is }) => is !== 'code'),
  );
  const { markdown, omitted, kept } = await withoutPrivateRemarks(environment, visible, written);
  const body = bodyOf(markdown);
  const lines = new Map<Block | string, LineRange>();
  // The outline copies some headings, so they are identified by their anchors.
  const keyOf = (block: Block | string): Block | string =>
    typeof block !== 'string' && block.kind === 'heading' ? block.anchor : block;
  const isInChapter = chapter === undefined ? () => true : chapterFilter(markdown, chapter);
  const { blocks, movedFootnotes } = readDocument(body, (block, range) => lines.set(keyOf(block), range), isInChapter);
  const linesOf: MarkdownSource['linesOf'] = (block) => lines.get(keyOf(block));
  const includesLine = (line: number): boolean =>
    isInChapter(line) || movedFootnotes.some(({ start, end }) => start <= line && line < end);
  const leaves = includedLeaves(leavesOf(blocks), { linesOf, includesLine });
  const included = notices.filter(({ line }) => includesLine(line));
  checkComments(environment.nameOf(file), included);
  const loaded = await loadPictures(environment, file, leaves, lettersOnlyOf(omitted, visible));
  const sections = outlineOf(leaves, loaded.pictures);
  const problems = [...loaded.problems, ...commentWarnings(environment.nameOf(file), included)];
  if (codePage !== undefined) {
    if (environment.onDamage === undefined) problems.push(damageNotice(environment.nameOf(file), codePage));
    else environment.onDamage(file, codePage);
  }
  const isIncluded = ({ line }: { readonly line: number }): boolean => includesLine(line);
  const privateRemarks = { omitted: omitted.filter(isIncluded), kept: kept.filter(isIncluded) };
  return { ...loaded, problems, written, privateRemarks, markdown, leaves, sections, linesOf, includesLine };
}

/** Returns the text without Obsidian comments. It loads no picture, and leaves each error to `readMarkdown`. */
export async function readVisibleText(environment: Environment, file: string): Promise<string> {
  const { text } = repairText(await environment.readText(file).catch(() => ''));
  return text.length > MAX_PAGE_CHARS ? '' : withoutObsidianComments(text, bodyOf(text)).text;
}

function bodyOf(markdown: string): string {
  return withBlankFrontMatter(markdown).replace(/^\uFEFF/, '');
}

function chapterFilter(markdown: string, chapter: number): MarkdownSource['includesLine'] {
  const chapters = notesChapters(markdown);
  const parts = partsOfChapter(chapters, chapter);
  if (parts.length > 0) return (line) => parts.some((part) => containsLine(part, line));
  const found = [...new Set(chapters.flatMap(({ numbers }) => numbers))].join(', ');
  throw new PageError(`no heading names chapter ${chapter}; chapters in the file: ${found || 'none'}`);
}

/** A leaf without lines belongs to the chapter of the previous leaf. */
function includedLeaves(
  leaves: readonly Leaf[],
  { linesOf, includesLine }: Pick<MarkdownSource, 'linesOf' | 'includesLine'>,
): Leaf[] {
  let line = 0;
  return leaves.filter(({ block }) => {
    line = linesOf(block)?.start ?? line;
    return includesLine(line);
  });
}

/** Resolves to undefined in place of a `PageError`, which the page of the file reports. */
export async function tryReadMarkdown(
  environment: Environment,
  file: string,
  chapter?: number,
): Promise<MarkdownSource | undefined> {
  try {
    return await readMarkdown(environment, file, chapter);
  } catch (error) {
    if (error instanceof PageError) return undefined;
    throw error;
  }
}
