/**
 * Happened-before for a single pair of events, as defined in src/trace/causality.ts, and the causes from
 * which logical clocks take their values.
 */
import { KIND } from '../../kernel/event';
import type { Columns } from '../../kernel/log';
import { isProcessEvent } from '../causality';

/** `before`: the first event happened before the second. `after`: the reverse. `concurrent`: neither. */
export type Relation = 'before' | 'after' | 'concurrent' | 'same';

/**
 * Returns the causal relation of `a` to `b`. Scans the events between them once, with one byte per event and no index.
 */
export function relationOf(columns: Columns, a: number, b: number): Relation {
  if (a === b) return 'same';
  const [first, second] = a < b ? [a, b] : [b, a];
  if (!reaches(columns, first, second)) return 'concurrent';
  return a < b ? 'before' : 'after';
}

function reaches(columns: Columns, from: number, to: number): boolean {
  const rows = columnArraysOf(columns);
  const { node, kind } = rows;
  const reached = new Uint8Array(to - from + 1);
  const lanes = new Set<number>();
  const has = (i: number): boolean => i >= from && reached[i - from] === 1;
  reached[0] = 1;
  if (isProcessEvent(kind[from]!)) lanes.add(node[from]!);
  for (let i = from + 1; i <= to; i++) {
    const inProcess = isProcessEvent(kind[i]!);
    if (!(inProcess && lanes.has(node[i]!)) && !has(causeOf(rows, i)) && !has(otherCauseOf(rows, i))) continue;
    reached[i - from] = 1;
    if (inProcess) lanes.add(node[i]!);
  }
  return reached[to - from] === 1;
}

/** The column arrays themselves. Growing columns use getters, which would dominate the cost of a hot loop. */
export type ColumnArrays = Pick<Columns, 't' | 'node' | 'kind' | 'cause' | 'partner'>;

export function columnArraysOf({ t, node, kind, cause, partner }: Columns): ColumnArrays {
  return { t, node, kind, cause, partner };
}

/** Returns the cause of event `i`, or -1. */
export function causeOf(columns: ColumnArrays, i: number): number {
  const cause = columns.cause[i]!;
  return cause < i ? cause : -1;
}

/** Returns the send of a delivery or loss whose recorded cause is a different event, or -1. */
export function otherCauseOf(columns: ColumnArrays, i: number): number {
  const kind = columns.kind[i]!;
  if (kind !== KIND.deliver && kind !== KIND.lose) return -1;
  const partner = columns.partner[i]!;
  return partner < i && partner !== columns.cause[i] ? partner : -1;
}
