/** Selects the bundled scenarios that illustrate study notes, and the passage that each of them follows. */
import type { Edition } from '../../base/edition';
import { CONTENTS } from '../../notes/course/contents';
import type { Gallery, GalleryScenario } from '../../notes/course/gallery';
import { pathOf } from '../../notes/course/paths';
import { currentIdOf } from '../../notes/course/successors';
import { summaryHeadings } from '../../notes/course/summary-markdown';
import { isInDependency } from '../../notes/matching/dependency-folders';
import { emptyTitleOf, rankPassages } from '../../notes/matching/passage-ranking';
import { isProminent } from '../../notes/matching/prominence';
import { isTitle } from '../../notes/matching/study-blocks';
import type { StudyDocument, StudyPassage } from '../../notes/matching/study-passages';
import type { Html } from '../deck';
import publishedPages from '../published-pages.json';
import { mainScenarios } from './main-diagrams';
import { passageNote, studyReaderOf } from './passage-note';

/** A Markdown file that gets added diagrams. */
export interface StudyFile {
  readonly address: string;
  readonly markdown: string;
  /** The path that can name the file's chapter. */
  readonly path: string;
  /** Whether the deck shows a zero-based line. By default, it shows all lines. */
  readonly includesLine?: (line: number) => boolean;
}

export interface AddedDiagram {
  readonly address: string;
  readonly scenario: GalleryScenario;
  /** The diagram follows the page that shows this zero-based line. */
  readonly line: number;
  /** The passage, as the first note of the diagram. Empty for a title without text. */
  readonly note: Html;
  readonly isMain: boolean;
}

interface Candidate extends StudyPassage {
  readonly file: StudyFile;
}

const MAX_SUBJECTS_PER_PASSAGE = 2;
/** An inserted summary names most lessons of its chapter, but it is not a passage of the reader about them. */
const SUMMARY_HEADINGS: ReadonlySet<string> = new Set(summaryHeadings());

/**
 * Returns the diagrams in the order of the text: the lessons of the paths and the subjects of the notes, each at the
 * passage that the *Chapter* tab quotes. `inserted` has the scenarios that the deck shows anyway.
 */
export function* addedDiagrams(
  gallery: Gallery,
  files: readonly StudyFile[],
  inserted: ReadonlySet<GalleryScenario>,
  edition?: Edition,
): Generator<void, AddedDiagram[]> {
  const documents = new Map<StudyFile, StudyDocument>();
  const subjects: GalleryScenario[] = [];
  for (const file of files.filter(({ path }) => !isInDependency(path))) {
    const document = studyReaderOf(gallery)(file.markdown, file.path, edition);
    documents.set(file, document);
    subjects.push(...new Set(shownPassages(file, document.passages()).flatMap(subjectsOf)));
    yield;
  }
  const chosen: { scenario: GalleryScenario; best: Candidate; note: Html }[] = [];
  for (const scenario of new Set([...bundledLessons(gallery), ...subjects])) {
    if (inserted.has(scenario)) continue;
    const candidates = [...documents].flatMap(([file, document]) =>
      shownPassages(file, document.passages(scenario)).map((passage) => ({ ...passage, file })),
    );
    const [quoted] = rankPassages(gallery, scenario, candidates);
    const best = quoted ?? emptyTitleOf(gallery, scenario, candidates);
    if (best !== undefined) chosen.push({ scenario, best, note: quoted === undefined ? '' : passageNote(quoted) });
    yield;
  }
  chosen.sort(
    (a, b) => files.indexOf(a.best.file) - files.indexOf(b.best.file) || a.best.block.line - b.best.block.line,
  );
  const main = mainScenarios(
    chosen.map(({ scenario, best }) => ({ scenario, chapters: best.chapters, heading: best.block.heading })),
  );
  return chosen.map(({ scenario, best, note }) => ({
    address: best.file.address,
    scenario,
    line: lineOf(best),
    note,
    isMain: main.has(scenario),
  }));
}

function shownPassages({ includesLine }: StudyFile, passages: readonly StudyPassage[]): StudyPassage[] {
  return passages.filter(({ block }) => includesLine?.(block.line) !== false && !SUMMARY_HEADINGS.has(block.heading));
}

/** Includes each lesson that has left its path, because it still illustrates the passage that describes it. */
export function bundledLessons(gallery: Gallery): GalleryScenario[] {
  const ids = new Set(Object.values(publishedPages).flat().map(currentIdOf));
  const onPaths = [...CONTENTS.keys()].flatMap((chapter) => pathOf(gallery, chapter));
  return [...new Set([...onPaths, ...gallery.scenarios.filter(({ id }) => ids.has(id))])];
}

/** Returns the first scenario of each prominent name. Of names that share a word, only the best counts. */
function subjectsOf(passage: StudyPassage): GalleryScenario[] {
  const mentions = passage.mentions.filter(({ prominence }) => prominence !== 'listed');
  const distinct = mentions.filter((mention, k) =>
    mentions.slice(0, k).every((better) => better.end <= mention.start || mention.end <= better.start),
  );
  const scenarios = distinct.filter(isProminent).map((mention) => mention.scenarios[0]!);
  return [...new Set(scenarios)].slice(0, MAX_SUBJECTS_PER_PASSAGE);
}

/** The diagram of a heading follows the first text below it. */
function lineOf({ block, below }: StudyPassage): number {
  return ((isTitle(block) ? below[0] : undefined) ?? block).line;
}
