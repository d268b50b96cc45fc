/** The free texts and the whole names of a recording, which a shared copy omits unless their author selects them. */
import { createDigest } from '../base/hash';
import { truncateText } from '../base/wording/text';

export interface Quotation {
  /** See `quotationKey`. */
  readonly key: string;
  /** The text that the copy has if the quotation is selected. */
  readonly text: string;
  readonly kind: 'error' | 'log' | 'statement' | 'name';
  /** What the copy has otherwise, such as `TypeError (text 1)` or `GET /users/…`. */
  readonly placeholder: string;
}

/**
 * The keys of the selected quotations, or all names, or all the other texts, or both. A bundled sample also keeps its
 * other values.
 */
export type Quoted = ReadonlySet<string> | 'names' | 'texts' | 'all' | 'sample';

export interface Quoter {
  /**
   * Returns the text if it is selected, and otherwise its placeholder. `publicPart` returns the words that precede the
   * number of the text. It is called once for each text.
   */
  quote(text: string, kind: Quotation['kind'], publicPart?: () => string): string;
  /** Like `quote`, for a statement or a name. Its placeholder is its shortened form. */
  quoteAs(text: string, kind: 'statement' | 'name', placeholder: string): string;
  /** Returns how often `quote` has returned a placeholder so far. */
  omittedCount(): number;
  /** Returns the quotations that `visit` passes, in order. */
  collect(visit: () => void): Quotation[];
}

/** A longer text is listed and shared with an ellipsis. */
export const MAX_QUOTATION_CHARS = 10_000;
const KEY_DIGITS = 16;

/** Identifies a text in any recording, so that a document can store its selection without any omitted text. */
function quotationKey(text: string): string {
  const digest = createDigest(0, 64);
  digest.update(text);
  return digest.hex().slice(0, KEY_DIGITS);
}

export function isQuoted(quoted: Quoted | undefined, { text, kind }: Pick<Quotation, 'text' | 'kind'>): boolean {
  if (typeof quoted !== 'string') return quoted !== undefined && quoted.size > 0 && quoted.has(quotationKey(text));
  return quoted !== (kind === 'name' ? 'texts' : 'names');
}

/** Numbers the texts in the order of their first use, so that different texts stay different. */
export function createQuoter(quoted: Exclude<Quoted, 'sample'>): Quoter {
  const placeholders = new Map<string, string>();
  let omittedCount = 0;
  let collected: Map<string, Omit<Quotation, 'key'>> | undefined;
  const choose = (text: string, kind: Quotation['kind'], placeholder: string): string => {
    if (collected?.has(text) === false) collected.set(text, { text, kind, placeholder });
    return isQuoted(quoted, { text, kind }) ? text : placeholder;
  };
  return {
    quote(fullText, kind, publicPart) {
      const text = truncateText(fullText, MAX_QUOTATION_CHARS);
      if (!placeholders.has(text)) {
        const number = `text ${placeholders.size + 1}`;
        placeholders.set(text, `${publicPart?.() ?? ''} (${number})`.trimStart());
      }
      const shared = choose(text, kind, placeholders.get(text)!);
      if (shared !== text) omittedCount++;
      return shared;
    },
    omittedCount: () => omittedCount,
    quoteAs: (text, kind, placeholder) => choose(truncateText(text, MAX_QUOTATION_CHARS), kind, placeholder),
    collect(visit) {
      const found = (collected = new Map<string, Omit<Quotation, 'key'>>());
      visit();
      collected = undefined;
      return Array.from(found.values(), (quotation) => ({ key: quotationKey(quotation.text), ...quotation }));
    },
  };
}
