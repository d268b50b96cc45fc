/** A printout has the diagrams that the reader has chosen. The file embeds only the author's choice. */
import { runToEnd } from '../../src/base/job';
import { handoutOf } from '../../src/player/html/handout';
import type { Player } from './player';

export function printChosenViews(player: Player): void {
  let isRedrawn = false;
  addEventListener('beforeprint', () => {
    if (player.ownPage === 'test') return;
    const { deck, views } = player;
    if (!isRedrawn && deck.pages.every((page) => views.of(page) === views.initialOf(page))) return;
    const pages = deck.pages.map((page) => ({ ...page, view: views.of(page) }));
    const handout = document.getElementById('handout')!;
    const appendices = handout.querySelectorAll('section:has(> .p-signs), .p-printed-summary');
    handout.innerHTML = runToEnd(handoutOf({ ...deck, pages }));
    handout.append(...appendices);
    isRedrawn = true;
  });
}
