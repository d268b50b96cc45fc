/** Decides which diagram each page shows. */
import type { DiagramView } from '../base/diagram-view';
import type { Deck, Page } from './deck';
import type { BuiltDeck } from './build-deck';

export interface ViewChoices {
  of(page: Page | undefined): DiagramView;
  /** Returns the diagram before any choice of the reader. */
  initialOf(page: Page | undefined): DiagramView;
  /** A choice on a page with its own `view` applies only to that page. Any other applies to all pages without one. */
  choose(page: Page | undefined, view: DiagramView): void;
}

export function createViewChoices({ view: deckView = 'space-time' }: Pick<Deck, 'view'>): ViewChoices {
  const chosen = new Map<string | undefined, DiagramView>();
  const scopeOf = (page: Page | undefined): string | undefined => page?.view && page.id;
  const initialOf = (page: Page | undefined): DiagramView => page?.view ?? deckView;
  return {
    initialOf,
    of: (page) => chosen.get(scopeOf(page)) ?? initialOf(page),
    choose: (page, view) => void chosen.set(scopeOf(page), view),
  };
}

/** Makes every run open in `view`, also one whose author chose the other diagram. */
export function inView(built: BuiltDeck, view: DiagramView | undefined): BuiltDeck {
  if (view === undefined) return built;
  const pages = built.deck.pages.map((page) => ({ ...page, view: undefined }));
  const kept =
    view === 'sequence'
      ? pages.filter(({ timeline }) => timeline !== undefined && timeline.sequence === undefined)
      : [];
  const warnings = kept.map(({ title }) => `Page “${title}”: This span trace stays a timeline or a tree.`);
  return { ...built, deck: { ...built.deck, pages, view }, warnings: [...built.warnings, ...warnings] };
}
