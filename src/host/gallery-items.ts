/** The structure of the *Chapters* view. */
import { chaptersOf } from '../notes/course/chapters';
import type { Chapter, Page } from '../notes/course/chapters';
import { CONTENTS, REPEATED_SCENARIOS } from '../notes/course/contents';
import type { PathSection } from '../notes/course/contents';
import type { Gallery, GalleryScenario } from '../notes/course/gallery';
import { FIRST_LESSON, pathOf, scenarioToContinue } from '../notes/course/paths';
import { hasStarted } from '../notes/course/progress';
import type { Progress } from '../notes/course/progress';
import { SUCCESSORS } from '../notes/course/successors';
import type { Puzzle } from '../puzzles/catalogue';
import { bundledUri } from './bundled-files';
import { GLOSSARY_PATH, uriOf } from './gallery';
import type { ListedFile } from './listed-file';

export interface ScenarioItem extends ListedFile {
  readonly is: 'scenario';
  readonly scenario: GalleryScenario;
}

/** VS Code identifies a row by its object, so this item stays the same while its target changes. */
interface ContinueItem {
  readonly is: 'continue';
  readonly chapter: Chapter;
  readonly path: readonly GalleryScenario[];
}

export type Item =
  | {
      readonly is: 'chapter';
      readonly chapter: Chapter;
      readonly path: readonly GalleryScenario[];
      readonly children: readonly Item[];
    }
  | { readonly is: 'start'; readonly target: ScenarioItem }
  | ContinueItem
  | { readonly is: 'edition' }
  | ({ readonly is: 'section'; readonly section: PathSection; readonly children: readonly Item[] } & ListedFile)
  | { readonly is: 'test'; readonly chapter: Chapter; readonly path: readonly GalleryScenario[] }
  | { readonly is: 'summary'; readonly chapter: Chapter }
  | { readonly is: 'puzzle'; readonly puzzle: Puzzle; readonly id: string }
  | { readonly is: 'puzzles'; readonly children: readonly Item[] }
  | { readonly is: 'more'; readonly chapter: Chapter; readonly children: readonly Item[] }
  | ({ readonly is: 'page'; readonly page: Page; readonly children: readonly Item[] } & ListedFile)
  | ({ readonly is: 'glossary'; readonly terms: number } & ListedFile)
  | ScenarioItem;

export function rootItems(gallery: Gallery, puzzles: readonly Puzzle[]): Item[] {
  const { length: terms } = gallery.glossary;
  const chapters = chaptersOf(gallery).map((chapter) => chapterItem(chapter, pathOf(gallery, chapter.id), puzzles));
  const target = rowOf(chapters, FIRST_LESSON, undefined);
  return [
    ...(target?.is === 'scenario' ? [{ is: 'start', target } as const] : []),
    { is: 'edition' },
    ...chapters,
    { is: 'puzzles', children: puzzles.map((puzzle) => ({ is: 'puzzle', puzzle, id: `puzzles/${puzzle.id}` })) },
    ...(terms > 0 ? [{ is: 'glossary', terms, uri: bundledUri(GLOSSARY_PATH), kind: 'note' } as const] : []),
  ];
}

function chapterItem(chapter: Chapter, path: readonly GalleryScenario[], puzzles: readonly Puzzle[]): Item {
  const offPath = (scenarios: readonly GalleryScenario[]): Item[] =>
    scenarios
      .filter((each) => !path.includes(each) && !REPEATED_SCENARIOS.has(each.id))
      .map((each) => scenarioItem(each, chapter));
  const pages = chapter.pages.map((page): Item => ({
    is: 'page',
    page,
    children: offPath(page.scenarios),
    uri: uriOf(page.note),
    kind: 'note',
  }));
  const sections = (CONTENTS.get(chapter.id) ?? []).map((section) => sectionItem(section, chapter, path));
  const exercises = puzzles
    .filter((puzzle) => puzzle.chapter === chapter.id)
    .map((puzzle): Item => ({ is: 'puzzle', puzzle, id: `${chapter.id}/puzzles/${puzzle.id}` }));
  const more: Item = { is: 'more', chapter, children: [...exercises, ...pages, ...offPath(chapter.rest)] };
  const review: Item[] =
    path.length === 0
      ? []
      : [
          { is: 'test', chapter, path },
          { is: 'summary', chapter },
        ];
  return { is: 'chapter', chapter, path, children: [{ is: 'continue', chapter, path }, ...sections, ...review, more] };
}

function sectionItem(section: PathSection, chapter: Chapter, path: readonly GalleryScenario[]): Item {
  const [page, fragment = ''] = section.see.split('#');
  const children = path.filter(({ id }) => Object.hasOwn(section.names, id)).map((each) => pathItem(each, chapter));
  return { is: 'section', section, children, uri: bundledUri(`notes/${page}.md`).with({ fragment }), kind: 'note' };
}

function pathItem(scenario: GalleryScenario, chapter: Chapter): ScenarioItem {
  return { ...scenarioItem(scenario, chapter), isOnPath: true };
}

function scenarioItem(scenario: GalleryScenario, chapter: Chapter): ScenarioItem {
  return { is: 'scenario', scenario, uri: uriOf(scenario), kind: 'scenario', listedIn: chapter.id };
}

/**
 * *Start here* is listed until the user opens any content, and *Continue* while its path is started but unfinished.
 * A scenario that a lesson has replaced is listed only if it has readers' notes.
 */
export function isListed(item: Item, progress: Progress, hasNotes: (scenario: string) => boolean): boolean {
  if (item.is === 'scenario') return !SUCCESSORS.has(item.scenario.id) || hasNotes(item.scenario.id);
  if (item.is === 'start') return !hasStarted(progress);
  return item.is !== 'continue' || scenarioToContinue(progress, item.chapter.id) !== undefined;
}

/** Returns a copy for the counts of a row, which omit the descendants that are not listed. */
export function withListedChildren(item: Item, listedChildrenOf: (parent: Item) => Item[]): Item {
  if (item.is !== 'more' && item.is !== 'page') return item;
  return { ...item, children: listedChildrenOf(item).map((child) => withListedChildren(child, listedChildrenOf)) };
}

export function continueTargetOf({ chapter, path }: ContinueItem, progress: Progress): ScenarioItem {
  const id = scenarioToContinue(progress, chapter.id);
  return pathItem(path.find((each) => each.id === id) ?? path[0]!, chapter);
}

/** Returns the row of a scenario in the followed chapter, or else on a path, or else in its own chapter. */
export function rowOf(roots: readonly Item[], id: string, followed: string | undefined): Item | undefined {
  const isRow = (item: Item): boolean => item.is === 'scenario' && item.scenario.id === id;
  const ofFollowed = roots.filter((root) => root.is === 'chapter' && root.chapter.id === followed);
  const isPathRow = (item: Item): boolean => item.is === 'scenario' && item.isOnPath === true && isRow(item);
  return findItem(ofFollowed, isRow) ?? findItem(roots, isPathRow) ?? findItem(roots, isRow);
}

export function childrenOf(item: Item): readonly Item[] {
  return 'children' in item ? item.children : [];
}

export function findItem(items: readonly Item[], matches: (item: Item) => boolean): Item | undefined {
  for (const item of items) {
    const found = matches(item) ? item : findItem(childrenOf(item), matches);
    if (found) return found;
  }
  return undefined;
}

export function scenariosIn(items: readonly Item[]): GalleryScenario[] {
  return items.flatMap((item) => (item.is === 'scenario' ? [item.scenario] : scenariosIn(childrenOf(item))));
}
