/** Applies the edition that the reader has chosen on the site's index. An exported file keeps its author's edition. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { EDITION_KEY, editionOf } from '../../../src/base/edition';
import type { Edition } from '../../../src/base/edition';
import type { Deck } from '../../../src/player/deck';
import { deckInEdition } from '../../../src/player/edition';
import { siteLink } from './chapter-pages';

const edition = storedEdition();

/** Also renames the browser's tab, the printed summary and the link to the next chapter. */
export function applySiteEdition(built: Deck): Deck {
  if (siteLink('index') === null) return built;
  const deck = deckInEdition(built, edition);
  document.title = deck.title;
  // The handout may not be parsed yet.
  addEventListener('beforeprint', () => {
    for (const title of document.querySelectorAll('.p-deck-title')) title.replaceChildren(deck.title);
  });
  const next = siteLink('next');
  if (next !== null) next.title = next.dataset[edition] ?? next.title;
  return deck;
}

/** A reader who arrives by a link to a chapter has not seen the choice. */
export function editionLink(): TemplateResult | typeof nothing {
  const index = siteLink('index');
  if (index === null) return nothing;
  return html`, <a href="${index.href}#chapters" title="Select your edition">${edition} edition</a>`;
}

function storedEdition(): Edition {
  try {
    return editionOf(localStorage.getItem(EDITION_KEY));
  } catch {
    // The browser denies storage.
    return 'first';
  }
}
