/** Plans the added diagrams of a whole deck, so that each scenario appears once, even in a folder of study notes. */
import { countText } from '../../base/wording/count';
import { namesakeOf } from '../../notes/course/namesake';
import { currentIdOf } from '../../notes/course/successors';
import { addedDiagrams } from './added-diagrams';
import type { AddedDiagram, StudyFile } from './added-diagrams';
import { MAX_FILES } from '../workspace/deck-files';
import type { DeckFile } from '../workspace/deck-files';
import type { Environment } from '../environment';
import { tryReadMarkdown } from '../markdown/markdown-source';
import type { MarkdownSource } from '../markdown/markdown-source';
import { runPathOf } from './passage-note';

export interface Illustrations {
  readonly diagrams: readonly AddedDiagram[];
  readonly omissions: readonly string[];
}

/** `files` are all files of the deck, in order. An added diagram counts as a file. */
export async function illustrate(environment: Environment, files: readonly DeckFile[]): Promise<Illustrations> {
  const { gallery, studyPathOf } = environment;
  if (studyPathOf === undefined || files.length > MAX_FILES) return { diagrams: [], omissions: [] };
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
  if (studyFiles.length === 0) return { diagrams: [], omissions: [] };
  const shownIds = runPaths.flatMap((path) => namesakeOf(gallery, path)?.id ?? []);
  const currentIds = new Set(shownIds.map(currentIdOf));
  const inserted = new Set(gallery.scenarios.filter(({ id }) => currentIds.has(currentIdOf(id))));
  const all = await environment.complete(addedDiagrams(gallery, studyFiles, inserted, environment.edition));
  const diagrams = all.slice(0, MAX_FILES - files.length);
  const omitted = countText(all.length - diagrams.length, 'added diagram');
  const omission = `Not included, because an export has at most ${MAX_FILES} files and added diagrams: the last ${omitted}.`;
  return { diagrams, omissions: diagrams.length < all.length ? [omission] : [] };
}

function runPathsOf({ sections }: MarkdownSource): string[] {
  return sections.flatMap(({ content, predictions }) => [
    ...content.flatMap((item) => ('block' in item ? [] : (runPathOf(item) ?? []))),
    ...predictions.map(({ path }) => path),
  ]);
}
