/** *Present* builds one chapter of the study notes at a time, and starts with the chapter that has the cursor. */
import { chapterChoices, containsLine, notesChapters, partsOfChapter } from '../../notes/matching/notes-chapters';
import type { Deck } from '../deck';
import type { Environment } from '../../workspace/environment';
import { readVisibleText, tryReadMarkdown } from './markdown-source';

/** Returns the chapter that contains a zero-based line. Returns undefined outside them, and in a file with one chapter. */
export async function chapterAtLine(environment: Environment, file: string, line: number): Promise<number | undefined> {
  const chapters = notesChapters(await readVisibleText(environment, file));
  const choices = chapterChoices(chapters);
  if (choices.length < 2) return undefined;
  return choices.find(({ number }) => partsOfChapter(chapters, number).some((part) => containsLine(part, line)))
    ?.number;
}

/** A chapter can have several parts. It starts at the part that has the cursor, or else at its first part. */
export async function presentedChapter(
  environment: Environment,
  file: string,
  { chapter, cursorLine }: { readonly chapter: number; readonly cursorLine: number },
): Promise<Pick<Deck, 'start' | 'otherChapters'>> {
  const source = await tryReadMarkdown(environment, file, chapter);
  if (source === undefined) return {};
  const { markdown, leaves, linesOf } = source;
  const chapters = notesChapters(markdown);
  const parts = partsOfChapter(chapters, chapter);
  const { line } = parts.find((part) => containsLine(part, cursorLine)) ?? parts[0]!;
  const anchors = leaves.flatMap(({ block }) => (block.kind === 'heading' ? [block.anchor] : []));
  return {
    start: anchors.find((anchor) => (linesOf(anchor)?.end ?? 0) > line),
    otherChapters: chapterChoices(chapters).filter(({ number }) => number !== chapter),
  };
}
