import { firstWhere } from './binary-search';
import { grown } from './collections';

/** A growing, ascending list of event indices that can be searched: four bytes an event, no objects. */
export interface IntList {
  readonly length: number;
  /** Allocated size in bytes. */
  bytes(): number;
  /** Returns -1 if the position is out of range. */
  at(position: number): number;
  /** Appends an index that is not less than any before. */
  push(index: number): void;
  /** Returns the number of entries smaller than `index` (the lower bound). */
  before(index: number): number;
}

export function createIntList(): IntList {
  let items = new Int32Array(8);
  const list = {
    length: 0,
    bytes: () => items.byteLength,
    at: (position: number) => (position >= 0 && position < list.length ? items[position]! : -1),
    push(index: number) {
      if (list.length === items.length) {
        items = grown(items, list.length * 2);
      }
      items[list.length++] = index;
    },
    before(index: number) {
      return firstWhere(0, list.length, (i) => items[i]! >= index);
    },
  };
  return list;
}
