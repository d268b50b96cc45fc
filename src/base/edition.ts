/** The editions of “Designing Data-Intensive Applications”, which number their chapters and figures differently. */

export const EDITIONS = ['first', 'second'] as const;
export type Edition = (typeof EDITIONS)[number];
export type ByEdition<T> = { readonly [E in Edition]: T };

export const EDITION_LABELS: ByEdition<string> = { first: 'First edition (2017)', second: 'Second edition (2026)' };

/** The name of the setting in VS Code, and the key in the site's `localStorage`. */
export const EDITION_KEY = 'faultline.edition';

/** Validates a stored choice. The default is the first edition. */
export function editionOf(stored: unknown): Edition {
  return stored === 'second' ? 'second' : 'first';
}

export function byEdition<T>(valueIn: (edition: Edition) => T): ByEdition<T> {
  return { first: valueIn('first'), second: valueIn('second') };
}

/** Moves the reader's edition to the front. */
export function preferring(preferred: Edition, editions: readonly Edition[]): Edition[] {
  return editions.toSorted((a, b) => Number(b === preferred) - Number(a === preferred));
}
