/** The first paragraph of the step's chapter note, with a link to its whole section. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import type { OpenRun } from '../../src/player/run/open-run';
import { sectionInDeck } from '../../src/player/run/step-section';
import type { Player } from './player';

export function chapterNoteTemplate(player: Player, open: OpenRun): TemplateResult | typeof nothing {
  const { step, deck, page } = player;
  // The last step of a run without a result is an ordinary step.
  const isAtEnding = page!.lesson === undefined ? player.isAtResult : player.isAtEnding;
  const see = sectionInDeck(deck, page!.run!, open, isAtEnding ? 'ending' : open.steps[step]!.events);
  if (see === undefined) return nothing;
  const { title, lead } = deck.sections[see]!;
  return html`<div class="p-chapter-note" role="group" aria-label="Chapter note">
    <h2>${title}</h2>
    ${unsafeHTML(lead)}
    ${linkTemplate(player, see)}
  </div>`;
}

/** The ending of a lesson has only the link. */
export function chapterNoteLink(player: Player): TemplateResult | typeof nothing {
  const see = sectionInDeck(player.deck, player.page!.run!, player.open!, 'ending');
  return see === undefined ? nothing : linkTemplate(player, see);
}

function linkTemplate(player: Player, see: string): TemplateResult {
  return html`<button class="p-link" @click=${() => player.showDialog({ is: 'section', see })}>Read the chapter note</button>`;
}
