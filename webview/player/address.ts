/** Keeps the URL fragment `#page/step` and the player in step. */
import type { Player } from './player';

let shownPage: number | undefined;

export function followFragment(player: Player): void {
  const [id, step] = currentFragment().slice(1).split('/');
  const page = player.deck.pages.findIndex((each) => each.id === id);
  shownPage = page < 0 ? player.home : page;
  player.showPage(shownPage, page >= 0 && /^\d+$/.test(step ?? '') ? Number(step) - 1 : undefined);
}

/** A page is an entry of the history, and a step is not. A what-if has the address of the step where it began. */
export function updateFragment({ page, pageIndex, step, whatIf }: Player): void {
  const fragment = page === undefined ? '#contents' : `#${page.id}/${(whatIf?.from ?? step) + 1}`;
  try {
    if (fragment !== currentFragment())
      history[pageIndex === shownPage ? 'replaceState' : 'pushState'](null, '', fragment);
  } catch {
    // A browser may limit the rate of these calls, or forbid them in a frame. Stepping does not depend on them.
  }
  shownPage = pageIndex;
}

function currentFragment(): string {
  try {
    return decodeURIComponent(location.hash);
  } catch {
    return '';
  }
}
