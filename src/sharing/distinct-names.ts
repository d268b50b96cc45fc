/** Keeps different names different when they are shortened, and offers each whole name as a quotation. */
import { addTo } from '../base/structures/collections';
import type { NameForms } from '../span-analysis/operation-names';
import type { Quoter } from './quotations';

export interface NameList {
  /** Numbers several names together, so that the first of several equal ones has a number too. */
  add(names: Iterable<NameForms>): void;
  /** Returns the whole name if it is selected, and otherwise its short form with its number. */
  shared(name: NameForms): string;
}

/** `taken` has the names that the output already shows. */
export function createNameList(quoter: Quoter, taken: Iterable<string> = []): NameList {
  const placeholders = new Map<string, string>();
  const used = new Set(taken);
  const lastNumbers = new Map<string, number>();
  const add = (names: Iterable<NameForms>): void => {
    const added = new Map<string, string>();
    for (const { whole, short } of names) if (!placeholders.has(whole)) added.set(whole, short);
    for (const [whole, distinct] of distinctNames(added)) {
      const short = added.get(whole)!;
      let placeholder = distinct;
      while (whole !== short && used.has(placeholder)) {
        lastNumbers.set(short, (lastNumbers.get(short) ?? 1) + 1);
        placeholder = `${short} (${lastNumbers.get(short)})`;
      }
      placeholders.set(whole, placeholder);
      used.add(placeholder);
    }
  };
  return {
    add,
    shared(name) {
      if (name.whole === name.short) return name.whole;
      if (!placeholders.has(name.whole)) add([name]);
      return quoter.quoteAs(name.whole, 'name', placeholders.get(name.whole)!);
    },
  };
}

/** Returns the shortened names, with a number after each that several different names would share. */
export function distinctNames(names: ReadonlyMap<string, string>, word = ''): Map<string, string> {
  const byShort = new Map<string, string[]>();
  for (const [name, short] of names) addTo(byShort, short, name);
  const distinct = new Map<string, string>();
  for (const [short, equal] of byShort) {
    // A name that has lost nothing needs no number.
    let count = 0;
    for (const name of equal)
      distinct.set(name, name === short || equal.length === 1 ? short : `${short} (${word}${++count})`);
  }
  return distinct;
}
