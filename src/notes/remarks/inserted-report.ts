/** Finds the report that is inserted below the picture of a recording. */
import { fingerprintOf } from '../../base/hash';
import { isInsertedQuoteAt } from '../markdown/inserted-quotes';
import { parseMarkdown } from '../markdown/markdown';
import { END_MARKER } from '../markdown/quote-labels';
import { blockAt } from '../markdown/repeated-blocks';
import { picturePathOf } from '../user/picture-path';
import { quoteFingerprint, wordsOfQuote } from './inserted-remarks';
import type { LinkedPicture } from './inserted-remarks';
import { REPORT_LABEL } from './recording-text';

export interface InsertedReport {
  /** Zero-based. `end` is exclusive. */
  readonly line: number;
  readonly end: number;
  /** True if its last comment proves that the report has no edit of its reader. */
  readonly isUnedited: boolean;
  /** Whether the report has the text of a quote. A Markdown formatter does not change the answer. */
  equals(quote: string): boolean;
  /** Whether the report was inserted with the text of a quote. Its reader may have edited it since. */
  wasInsertedAs(quote: string): boolean;
}

/** Returns the first report between a picture and the next inserted picture, also under a later heading. */
export function reportBelow(markdown: string, picture: LinkedPicture): InsertedReport | undefined {
  const tokens = parseMarkdown(markdown);
  for (const [at, { map, children }] of tokens.entries()) {
    if (map === null || map[0] <= picture.line) continue;
    if (children?.some((child) => picturePathOf(child) !== undefined)) return undefined;
    if (!isInsertedQuoteAt(tokens, at)) continue;
    const quote = blockAt(tokens, at);
    const words = wordsOfQuote(quote);
    if (!words.startsWith(REPORT_LABEL)) continue;
    const [line, end] = map;
    const stored = quote.flatMap(({ content }) => END_MARKER.exec(content)?.[1] ?? []).at(-1);
    return {
      line,
      end,
      isUnedited:
        stored !== undefined &&
        (stored === quoteFingerprint(quote) ||
          [line, picture.line].some((start) => stored === insertionFingerprint(markdown, start, end))),
      equals: (other) => wordsOfQuote(parseMarkdown(other)) === words,
      wasInsertedAs: (other) => quoteFingerprint(parseMarkdown(other)) === stored,
    };
  }
  return undefined;
}

/** An older report ends with `<!-- end … -->`, which has the fingerprint of the exact lines that were inserted with it. */
function insertionFingerprint(markdown: string, start: number, end: number): string {
  return fingerprintOf(
    markdown
      .split(/\r\n|[\r\n]/)
      .slice(start, end - 1)
      .join('\n'),
  );
}
