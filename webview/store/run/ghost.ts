/**
 * Index over the ghost, the run before the last edit: how each event has changed, which events were removed, and where
 * the differences are. It is built once, and each range query is a binary search.
 */
import { firstWhere } from '../../../src/base/structures/binary-search';
import { isDifference } from '../../../src/trace/compare/merged';
import type { Ghost } from '../../../src/trace/compare/ghost';
import { createIntList } from '../../../src/base/structures/int-list';
import type { IntList } from '../../../src/base/structures/int-list';

export interface GhostView {
  readonly ghost: Ghost;
  /** Returns the event's index in ORIGINS; 0 if it is unchanged. */
  codeOf(event: number): number;
  /** Stops for navigating between differences: the start of each range of them, and each event after a removed one. */
  readonly groups: IntList;
  /** Returns true if any event in [from, to) differs. */
  isIn(from: number, to: number): boolean;
  /** Returns the range of entries in `ghost.past` whose position in the new run is in [from, to). */
  past(from: number, to: number): { readonly from: number; readonly to: number };
}

export function createGhostView(ghost: Ghost): GhostView {
  const { from: start, codes, past } = ghost;
  const end = start + codes.length;
  const codeOf = (event: number): number => (event >= start && event < end ? codes[event - start]! : 0);
  const differing = createIntList();
  const groups = createIntList();
  let entry = 0;
  for (let event = 0; event < end; event++) {
    // Before the first added or changed event, only removed events matter.
    if (event < start && entry === past.t.length) event = start;
    if (event >= end) break;
    const differs = isDifference(codeOf(event));
    let hasRemoved = false;
    // Events removed after the last event are attributed to it.
    for (; entry < past.t.length && (past.at[entry]! <= event || event === end - 1); entry++)
      hasRemoved ||= past.now[entry]! < 0;
    if (differs) differing.push(event);
    if (hasRemoved || (differs && !isDifference(codeOf(event - 1)))) groups.push(event);
  }
  return {
    ghost,
    codeOf,
    groups,
    isIn(from, to) {
      const next = differing.at(differing.before(from));
      return next >= 0 && next < to;
    },
    past: (from, to) => ({ from: firstAtLeast(past.at, from), to: firstAtLeast(past.at, to) }),
  };
}

function firstAtLeast(sorted: Int32Array, value: number): number {
  return firstWhere(0, sorted.length, (i) => sorted[i]! >= value);
}
