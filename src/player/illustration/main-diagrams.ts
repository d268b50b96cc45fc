/** Selects the added diagrams of a chapter that fit one meeting. */
import { addTo } from '../../base/structures/collections';
import { CONTENTS } from '../../notes/course/contents';
import type { GalleryScenario } from '../../notes/course/gallery';
import { pathFoldersOf } from '../../notes/matching/book-chapters';
import { chapterOnPath } from '../../notes/course/paths';

interface PlacedScenario {
  readonly scenario: GalleryScenario;
  /** The chapters of the passage that the diagram follows. */
  readonly chapters: readonly number[];
  /** The heading above that passage. */
  readonly heading: string;
}

/** Diagrams off the path are added until a chapter has this many. */
const TARGET_DIAGRAMS = 12;

/** `diagrams` are in the order of the text. */
export function mainScenarios(diagrams: readonly PlacedScenario[]): Set<GalleryScenario> {
  const byChapter = new Map<string, PlacedScenario[]>();
  for (const diagram of diagrams) {
    const folders = pathFoldersOf(diagram.chapters);
    addTo(byChapter, folders.length === 1 ? folders[0]! : chapterOnPath(diagram.scenario), diagram);
  }
  return new Set([...byChapter].flatMap(([chapter, all]) => mainOfChapter(chapter, all)));
}

/** The chapter's path is always kept. The other diagrams go to the headings of the notes that have the fewest so far. */
function mainOfChapter(chapter: string, diagrams: readonly PlacedScenario[]): GalleryScenario[] {
  const sections = (CONTENTS.get(chapter) ?? []).map(({ names }) =>
    Object.keys(names).flatMap((id) => diagrams.filter(({ scenario }) => scenario.id === id)),
  );
  const onPath = roundRobin(sections);
  const byHeading = new Map<string, PlacedScenario[]>();
  for (const diagram of new Set([...onPath, ...diagrams])) addTo(byHeading, diagram.heading, diagram);
  const ranked = [...new Set([...onPath, ...roundRobin([...byHeading.values()])])];
  return ranked.slice(0, Math.max(TARGET_DIAGRAMS, onPath.length)).map(({ scenario }) => scenario);
}

/** Takes one item of each group in turn, so that a prefix of the result also covers the last group. */
function roundRobin<T>(groups: readonly (readonly T[])[]): T[] {
  const entries = groups.flatMap((group) => [...group.entries()]);
  return entries.toSorted(([a], [b]) => a - b).map(([, item]) => item);
}
