/** A deck has the texts of both editions, because a reader of the site chooses one after the export. */
import type { Edition } from '../base/edition';
import type { Deck, Page } from './deck';

/** Takes a deck as it was built. Its ids, its order and its progress are the same in both editions. */
export function deckInEdition(deck: Deck, edition: Edition): Deck {
  if (edition === 'first') return deck;
  const convert = (page: Page): Page => ({ ...page, ...page.inSecondEdition });
  return {
    ...deck,
    ...deck.inSecondEdition,
    progressTitle: deck.title,
    pages: deck.pages.map(convert),
    formerPages: (deck.formerPages ?? []).map((former) => ({ ...former, page: convert(former.page) })),
  };
}
