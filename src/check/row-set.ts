import { grown } from '../base/structures/collections';

/** A hash set of fixed-width rows of 32-bit integers. Rows are compared in full, so there are no false positives. */
export interface RowSet {
  /** Row storage. The caller writes the next row at offset `at` and then calls `add`. */
  readonly rows: Int32Array;
  readonly at: number;
  /** Adds the row at `at`. Returns false if it was already present. */
  add(): boolean;
  readonly size: number;
}

export function createRowSet(width: number): RowSet {
  let rows = new Int32Array(32 * width);
  /** Row indices plus 1, so that 0 marks an empty slot. */
  let slots = new Int32Array(64);
  let mask = 63;
  let size = 0;

  return {
    get rows() {
      return rows;
    },
    get at() {
      return size * width;
    },
    get size() {
      return size;
    },
    add() {
      const at = size * width;
      let slot = hashAt(at) & mask;
      for (; slots[slot] !== 0; slot = (slot + 1) & mask) if (rowsEqual((slots[slot]! - 1) * width, at)) return false;
      slots[slot] = ++size;
      if (size * 2 > mask) grow();
      return true;
    },
  };

  function rowsEqual(a: number, b: number): boolean {
    for (let i = 0; i < width; i++) if (rows[a + i] !== rows[b + i]) return false;
    return true;
  }

  function hashAt(at: number): number {
    let hash = 0;
    for (let i = at; i < at + width; i++) {
      hash = Math.imul(hash ^ rows[i]!, 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    return hash;
  }

  function grow(): void {
    mask = mask * 2 + 1;
    slots = new Int32Array(mask + 1);
    for (let row = 0; row < size; row++) {
      let slot = hashAt(row * width) & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = row + 1;
    }
    // Leave room for the next row, which is written after the last.
    rows = grown(rows, (mask + 1) * width);
  }
}
