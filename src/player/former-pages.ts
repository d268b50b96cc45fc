/** The pages that an earlier release had on a chapter's path. Published links to them and to their steps still work. */
import type { FormerPage, Page } from './deck';
import type { Environment } from './environment';
import { createPageList } from './page-list';

/** For each chapter: a scenario that left its path, and the scenario that followed it. */
const FORMER_PAGES: { readonly [chapter: string]: { readonly [scenario: string]: string } } = {
  ch9: { 'quorum-write-back': 'cap-refuse', 'cap-answer': 'cap-refuse', 'raft-failover': 'paxos-duel' },
};

/** Omits a page that `pages` already has, or that cannot be built. */
export async function formerPagesOf(
  chapter: string,
  pages: readonly Page[],
  environment: Environment,
  hasWhatIfs: boolean,
): Promise<FormerPage[]> {
  const successors = FORMER_PAGES[chapter] ?? {};
  const list = createPageList(environment, hasWhatIfs);
  for (const { id, path } of environment.gallery.scenarios) {
    if (!Object.hasOwn(successors, id) || pages.some((page) => page.id === id)) continue;
    const address = environment.bundled(path);
    await list.attempt(id, async () => list.addRun(await list.load(address), address));
  }
  return list.pages.filter(({ run }) => run !== undefined).map((page) => ({ page, before: successors[page.id]! }));
}
