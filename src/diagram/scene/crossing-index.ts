/**
 * An index of the spans that reach into a window from above: in-flight messages, crashes, pauses, partitions, timers
 * and operations that started before it and end in or after it.
 *
 * A message sent long before a window may still cross it, and a backward scan would cost the whole trace. The index
 * therefore stores the furthest end of each block of 32 events, of each 32 blocks, and so on. It uses only the columns
 * and grows with them.
 */
import { grown } from '../../base/structures/collections';
import { EVENT_KINDS, KIND } from '../../trace/trace';
import type { Columns } from '../../trace/trace';

const FAN_OUT_BITS = 5;
const LEVELS = 4;

/** Kinds whose span lasts until their partner event, or to the end of the trace if there is none. */
const LASTING: ReadonlySet<number> = new Set([KIND.crash, KIND.pause, KIND.partition, KIND.invoke, KIND.begin]);

export interface CrossingIndex {
  /** Returns the memory in use. */
  bytes(): number;
  /** Number of events processed so far. */
  readonly length: number;
  /** Processes the events appended since the last call. */
  update(columns: Columns): void;
  /** Returns the `deliver` or `lose` events of a send's additional copies. Usually empty. */
  further(send: number): readonly number[];
  /**
   * Returns the events before `from` whose span ends at or after `from`, latest first, followed by those that never
   * end. Returns at most `limit`, because more lines are indistinguishable and a malicious trace may have millions.
   */
  crossing(from: number, limit: number): readonly number[];
}

const NONE: readonly number[] = [];

export function createCrossingIndex(): CrossingIndex {
  /** Last event that belongs to the span starting at event i; i itself when it has no span. */
  let reach = new Int32Array(1024);
  /** Per level, the furthest reach of each block of 32^(level + 1) events. */
  const furthest = Array.from({ length: LEVELS }, () => new Int32Array(64));
  const copies = new Map<number, number[]>();
  const open = new Set<number>();

  const crossings = {
    length: 0,
    bytes: () => furthest.reduce((sum, blocks) => sum + blocks.byteLength, reach.byteLength),
    update,
    further: (send: number) => copies.get(send) ?? NONE,
    crossing,
  };
  return crossings;

  function update(columns: Columns): void {
    if (columns.length > reach.length) reach = grown(reach, Math.max(columns.length, reach.length * 2));
    for (let level = 0; level < LEVELS; level++) {
      const blocks = (columns.length >>> (FAN_OUT_BITS * (level + 1))) + 1;
      if (blocks > furthest[level]!.length)
        furthest[level] = grown(furthest[level]!, Math.max(blocks, furthest[level]!.length * 2));
    }
    for (let i = crossings.length; i < columns.length; i++) {
      reach[i] = i;
      const kind = columns.kind[i]!;
      const partner = columns.partner[i]!;
      if (LASTING.has(kind) && !(partner >= 0 && partner < i)) open.add(i);
      if (partner < 0 || partner >= i) continue;
      open.delete(partner);
      if (columns.partner[partner] !== i) {
        const known = copies.get(partner);
        if (known === undefined) copies.set(partner, [i]);
        else known.push(i);
      }
      extendReach(partner, i);
    }
    crossings.length = columns.length;
  }

  function extendReach(start: number, end: number): void {
    if (reach[start]! >= end) return;
    reach[start] = end;
    for (let level = 0; level < LEVELS; level++) {
      const block = start >>> (FAN_OUT_BITS * (level + 1));
      const blocks = furthest[level]!;
      if (blocks[block]! >= end) return;
      blocks[block] = end;
    }
  }

  function crossing(from: number, limit: number): readonly number[] {
    const found: number[] = [];
    let i = Math.min(from, crossings.length) - 1;
    while (i >= 0 && found.length < limit) {
      // Skip the rest of the largest block around `i` in which no span reaches `from`.
      let level = LEVELS - 1;
      while (level >= 0 && furthest[level]![i >>> (FAN_OUT_BITS * (level + 1))]! >= from) level--;
      if (level >= 0) {
        const bits = FAN_OUT_BITS * (level + 1);
        i = ((i >>> bits) << bits) - 1;
        continue;
      }
      if (reach[i]! >= from) found.push(i);
      i--;
    }
    for (const start of open) {
      if (start >= from || found.length >= limit) break;
      found.push(start);
    }
    return found;
  }
}

/** The kind of a span, which determines how it is drawn. */
export type SpanKind = 'message' | 'timer' | 'crash' | 'pause' | 'partition' | 'operation';

/** The span that begins at an event of this kind, if one can. */
export function spanOf(kind: number): SpanKind | undefined {
  switch (EVENT_KINDS[kind]) {
    case 'send':
      return 'message';
    case 'timer-set':
      return 'timer';
    case 'crash':
      return 'crash';
    case 'pause':
      return 'pause';
    case 'partition':
      return 'partition';
    case 'invoke':
    case 'begin':
      return 'operation';
    default:
      return undefined;
  }
}
