/** A min-heap of entries, ordered by time, then by rank, then by insertion order. */
import { grown } from './collections';

export interface Heap {
  readonly size: number;
  push(time: number, rank: number, entry: number): void;
  /** Removes and returns the first entry. The heap must not be empty. */
  pop(): number;
}

export function createHeap(): Heap {
  let capacity = 256;
  let size = 0;
  let count = 0;
  let times = new Float64Array(capacity);
  let ranks = new Float64Array(capacity);
  let sequences = new Float64Array(capacity);
  let entries = new Int32Array(capacity);

  return {
    get size() {
      return size;
    },
    push(time, rank, entry) {
      if (size === capacity) grow();
      const sequence = count++;
      let at = size++;
      while (at > 0) {
        const parent = (at - 1) >> 1;
        if (!isBefore(time, rank, sequence, parent)) break;
        move(parent, at);
        at = parent;
      }
      set(at, time, rank, sequence, entry);
    },
    pop() {
      const top = entries[0]!;
      size--;
      if (size === 0) return top;
      const [time, rank, sequence, entry] = [times[size]!, ranks[size]!, sequences[size]!, entries[size]!];
      let at = 0;
      for (;;) {
        let child = 2 * at + 1;
        if (child >= size) break;
        if (child + 1 < size && isBefore(times[child + 1]!, ranks[child + 1]!, sequences[child + 1]!, child)) child++;
        if (isBefore(time, rank, sequence, child)) break;
        move(child, at);
        at = child;
      }
      set(at, time, rank, sequence, entry);
      return top;
    },
  };

  function isBefore(time: number, rank: number, sequence: number, other: number): boolean {
    if (time !== times[other]) return time < times[other]!;
    if (rank !== ranks[other]) return rank < ranks[other]!;
    return sequence < sequences[other]!;
  }

  function move(from: number, to: number): void {
    set(to, times[from]!, ranks[from]!, sequences[from]!, entries[from]!);
  }

  function set(at: number, time: number, rank: number, sequence: number, entry: number): void {
    times[at] = time;
    ranks[at] = rank;
    sequences[at] = sequence;
    entries[at] = entry;
  }

  function grow(): void {
    capacity *= 2;
    times = grown(times, capacity);
    ranks = grown(ranks, capacity);
    sequences = grown(sequences, capacity);
    entries = grown(entries, capacity);
  }
}
