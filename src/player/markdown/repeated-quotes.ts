/** Finds the inserted rules and remarks that the page of their run already shows. An edited quote is no repetition. */
import { remarkQuotesOf, ruleQuote } from '../../notes/markdown/inserted-quotes';
import { readPage } from '../../notes/markdown/pages';
import type { Block, PinnedNote } from '../../rpc/messages';
import type { Page } from '../deck';
import { blocksHtml } from '../html/blocks-html';
import type { Leaf } from './leaves';
import { REMARK_LOCATION } from '../../notes/markdown/quote-labels';

/** Returns the keys of the quotes that would repeat the page of a whole run. */
export function quotesShownOn({ lesson, omissions }: Page, notes: readonly PinnedNote[]): string[] {
  // A truncated run lacks its later notes.
  if (omissions.length > 0) return [];
  const remarks = remarkQuotesOf(notes);
  const rules = lesson === undefined ? [] : [ruleQuote(lesson.name, lesson.ending.rule)];
  return [...rules, ...remarks].map((quote) => keyOf(readPage('', quote).blocks));
}

export function isRepeatedQuote({ path }: Leaf, shown: readonly string[]): boolean {
  return (
    shown.length > 0 && path.some(({ quote }) => quote && shown.includes(keyOf([{ kind: 'quote', blocks: quote }])))
  );
}

function keyOf(blocks: readonly Block[]): string {
  return blocksHtml(blocks).replace(REMARK_LOCATION, '').replace(/\s+/g, ' ');
}
