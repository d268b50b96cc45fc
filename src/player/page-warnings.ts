/** Words the remarks on the pages of an export as warnings. */
import { addTo } from '../base/structures/collections';
import { countText } from '../base/wording/count';
import type { Trace } from '../trace/trace';
import type { Page } from './deck';

/** Returns one warning for each distinct remark, with its first page and the number of the others. */
export function omissionWarnings(pages: readonly Page[]): string[] {
  const titles = new Map<string, string[]>();
  for (const { title, omissions } of pages) for (const omission of omissions) addTo(titles, omission, title);
  return [...titles].map(([omission, [first, ...others]]) => {
    const more = others.length === 0 ? '' : ` and ${countText(others.length, 'other page')}`;
    return `Page “${first!}”${more}: ${omission}`;
  });
}

/** The editor folds the outdated texts of a scenario, but a page does not contain them. */
export function outdatedTextWarnings({ lesson }: Trace, pageName: string): string[] {
  const texts = lesson?.outdatedNarration?.()?.texts ?? [];
  if (texts.length === 0) return [];
  const reason = lesson?.failsExpectation?.() === true ? 'the run fails an expectation' : 'the setup has changed';
  return [`Scenario “${pageName}”: the page omits ${countText(texts.length, 'text')} as outdated, because ${reason}.`];
}
