/** In a comparison, the run that each event belongs to, and where the differences start. Empty for a single run. */
import { grown } from '../../../src/base/structures/collections';
import type { ColumnsChunk } from '../../../src/rpc/messages';
import { isDifference } from '../../../src/trace/compare/merged';
import { createIntList } from '../../../src/base/structures/int-list';
import type { IntList } from '../../../src/base/structures/int-list';

export interface Origins {
  /** Returns the event's index in ORIGINS; 0 in a single run. */
  of(event: number): number;
  /** The first event of each range of differences. */
  readonly groups: IntList;
  /** Size of the arrays, in bytes. */
  readonly bytes: number;
  /** Appends the next chunk. */
  append(chunk: ColumnsChunk): void;
}

export function createOrigins(): Origins {
  let codes = new Uint8Array(0);
  let length = 0;
  const groups = createIntList();
  return {
    of: (event) => (event < length ? codes[event]! : 0),
    groups,
    get bytes() {
      return codes.byteLength + groups.bytes();
    },
    append({ from, count, origins }) {
      if (origins === undefined) return;
      if (from + count > codes.length) {
        codes = grown(codes, Math.max(from + count, codes.length * 2));
      }
      for (let k = 0; k < count; k++) {
        const code = origins[k] ?? 0;
        codes[from + k] = code;
        if (isDifference(code) && !(from + k > 0 && isDifference(codes[from + k - 1]!))) groups.push(from + k);
      }
      length = from + count;
    },
  };
}
