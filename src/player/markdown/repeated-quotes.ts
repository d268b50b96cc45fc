/** Finds the inserted rule that the page of its lesson already shows. An edited quote is no repetition. */
import { ruleQuote } from '../../notes/markdown/inserted-quotes';
import { readPage } from '../../notes/markdown/pages';
import type { Block } from '../../rpc/messages';
import type { Page } from '../deck';
import { blocksHtml } from '../html/blocks-html';
import type { Leaf } from '../../notes/markdown/leaves';

/** Returns the keys of the quotes that would repeat the page of a whole run. */
export function quotesShownOn({ lesson, omissions }: Page): string[] {
  // A truncated run lacks its ending.
  if (lesson === undefined || omissions.length > 0) return [];
  return [keyOf(readPage('', ruleQuote(lesson.name, lesson.ending.rule)).blocks)];
}

export function isRepeatedQuote({ path }: Leaf, shown: readonly string[]): boolean {
  return (
    shown.length > 0 && path.some(({ quote }) => quote && shown.includes(keyOf([{ kind: 'quote', blocks: quote }])))
  );
}

function keyOf(blocks: readonly Block[]): string {
  return blocksHtml(blocks).replace(/\s+/g, ' ');
}
