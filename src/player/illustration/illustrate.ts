/** Plans the added diagrams of a whole deck, so that each scenario appears once, even in a folder of study notes. */
import { countText } from '../../base/wording/count';
import { namesakeOf } from '../../notes/course/namesake';
import { currentIdOf } from '../../notes/course/successors';
import { addedDiagrams } from './added-diagrams';
import type { AddedDiagram, StudyFile } from './added-diagrams';
import { MAX_FILES } from '../../workspace/runs/deck-files';
import type { DeckFile } from '../../workspace/runs/deck-files';
import type { Environment } from '../../workspace/environment';
import { tryReadMarkdown } from '../markdown/markdown-source';
import type { MarkdownSource } from '../markdown/markdown-source';
import { illustratedChapters } from './illustrated-chapters';
import { runPathOf } from './passage-note';

export interface Illustrations {
  readonly diagrams: readonly AddedDiagram[];
  readonly omissions: readonly string[];
  /** Whether a chapter may lack diagrams because it has inserted pictures. */
  readonly hasSkipped: boolean;
}

const NONE: Illustrations = { diagrams: [], omissions: [], hasSkipped: false };

/** `files` are all files of the deck, in order. An added diagram counts as a file. */
export async function illustrate(
  environment: Environment,
  files: readonly DeckFile[],
  skipsIllustratedChapters: boolean,
): Promise<Illustrations> {
  const { gallery, studyPathOf } = environment;
  if (studyPathOf === undefined || files.length > MAX_FILES) return NONE;
  const studyFiles: StudyFile[] = [];
  const runPaths = files.filter(({ isMarkdown }) => !isMarkdown).map(({ address }) => environment.nameOf(address));
  for (const { address, notesChapter } of files.filter(({ isMarkdown }) => isMarkdown)) {
    const source = await tryReadMarkdown(environment, address, notesChapter);
    if (source === undefined) continue;
    runPaths.push(...runPathsOf(source));
    const path = await studyPathOf(address, source.markdown);
    if (path !== undefined)
      studyFiles.push({ address, markdown: source.markdown, path, includesLine: source.includesLine });
  }
  if (studyFiles.length === 0) return NONE;
  const skipped = new Map(
    skipsIllustratedChapters ? studyFiles.map((file) => [file.address, illustratedChapters(file)]) : [],
  );
  // The ranking of the passages is slow, so it is not done only to count the skipped diagrams.
  if (studyFiles.every(({ address }) => skipped.get(address)?.isComplete)) return { ...NONE, hasSkipped: true };
  const shownIds = runPaths.flatMap((path) => namesakeOf(gallery, path)?.id ?? []);
  const currentIds = new Set(shownIds.map(currentIdOf));
  const inserted = new Set(gallery.scenarios.filter(({ id }) => currentIds.has(currentIdOf(id))));
  const ranked = await environment.complete(addedDiagrams(gallery, studyFiles, inserted, environment.edition));
  const all = ranked.filter(({ address, line }) => skipped.get(address)?.contains(line) !== true);
  const diagrams = all.slice(0, MAX_FILES - files.length);
  const omitted = countText(all.length - diagrams.length, 'added diagram');
  const omission = `Not included, because an export has at most ${MAX_FILES} files and added diagrams: the last ${omitted}.`;
  return {
    diagrams,
    omissions: diagrams.length < all.length ? [omission] : [],
    hasSkipped: all.length < ranked.length,
  };
}

function runPathsOf({ sections }: MarkdownSource): string[] {
  return sections.flatMap(({ content, predictions }) => [
    ...content.flatMap((item) => ('block' in item ? [] : (runPathOf(item) ?? []))),
    ...predictions.map(({ path }) => path),
  ]);
}
