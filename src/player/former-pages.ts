/** The pages that have left a chapter's path. Published links to them and to their steps still work. */
import { SUCCESSORS, currentIdOf } from '../notes/course/successors';
import type { FormerPage, Page } from './deck';
import type { Environment } from '../workspace/environment';
import { createPageList } from './page-list';
import publishedPages from './published-pages.json';

/** For each chapter: every scenario that was ever published on its path, in reading order. */
const PUBLISHED_PAGES: { readonly [chapter: string]: readonly string[] } = publishedPages;

/** Returns the bundled files whose pages were ever published in the chapter. */
export function publishedFilesOf(chapter: string, environment: Environment): { id: string; address: string }[] {
  const published = environment.gallery.scenarios.filter(({ id }) => PUBLISHED_PAGES[chapter]?.includes(id));
  return published.map(({ id, path }) => ({ id, address: environment.bundled(path) }));
}

/** Omits a page that `pages` already has, or that cannot be built. */
export async function formerPagesOf(
  chapter: string,
  pages: readonly Page[],
  environment: Environment,
  hasWhatIfs: boolean,
): Promise<FormerPage[]> {
  const published = PUBLISHED_PAGES[chapter] ?? [];
  const isInDeck = (id: string): boolean => pages.some((page) => page.id === id);
  const nextInDeck = (id: string): string | undefined =>
    published
      .slice(published.indexOf(id) + 1)
      .map(currentIdOf)
      .find(isInDeck);
  const list = createPageList(environment, hasWhatIfs);
  for (const { id, address } of publishedFilesOf(chapter, environment)) {
    if (isInDeck(id)) continue;
    await list.attempt(id, async () => list.addRun(await list.load(address), address));
  }
  return list.pages
    .filter(({ run }) => run !== undefined)
    .map((page) => {
      const successor = SUCCESSORS.get(page.id);
      return { page, before: nextInDeck(page.id), ...(successor !== undefined && { successor }) };
    });
}
