/**
 * The causal past and future of one event, as bounds per lane: the past is a prefix of each lane and the future a
 * suffix. Relating any other event to this one then takes one comparison.
 *
 * Causes precede their effects, so one backward and one forward scan of the columns suffice, with no index. A scan runs
 * in slices of any size, so that a long trace does not cost the view a frame. Happened-before is defined as in
 * causality.ts.
 */
import type { Columns } from '../../kernel/log';
import { isProcessEvent } from '../causality';
import { causeOf, otherCauseOf, columnArraysOf } from '../clocks/order';
import type { ColumnArrays } from '../clocks/order';

/** The past of an event, including the event itself. */
export interface Past {
  readonly event: number;
  has(i: number): boolean;
  /** Returns the last event of the past on a lane, or -1. */
  last(node: number): number;
  /** Number of other events in the past. `nodes` is the number of nodes that it covers. */
  readonly events: number;
  readonly nodes: number;
}
/** The future of an event, including the event itself, up to the length of the trace when the scan started. */
interface Future {
  has(i: number): boolean;
  /** Returns the first event of the future on a lane, or -1. */
  first(node: number): number;
  readonly events: number;
  readonly nodes: number;
}
export interface Cones {
  readonly event: number;
  readonly past: Past;
  readonly future: Future;
  /** Number of events in neither cone. */
  readonly concurrent: number;
}

/** A resumable scan over the events. */
export interface ScanJob<T> {
  /** Scans up to `maxEvents` events. Returns true once the scan is complete. */
  advance(maxEvents: number): boolean;
  /** Undefined until the scan is complete. */
  readonly result: T | undefined;
}

const NEVER = 0x7fffffff;

/** Starts computing the past and future of an event. `nodes` is the number of nodes in the trace. */
export function startCones(columns: Columns, nodes: number, event: number): ScanJob<Cones> {
  const total = columns.length;
  const past = startPast(columns, nodes, event);
  const future = startFuture(columns, nodes, event, total);
  let result: Cones | undefined;
  return {
    get result() {
      return result;
    },
    advance(maxEvents) {
      if (result !== undefined) return true;
      if (past.result === undefined) past.advance(maxEvents);
      else future.advance(maxEvents);
      if (past.result === undefined || future.result === undefined) return false;
      result = {
        event,
        past: past.result,
        future: future.result,
        concurrent: total - 1 - past.result.events - future.result.events,
      };
      return true;
    },
  };
}

/** Starts computing only the past of an event. */
export function startPast(columns: Columns, nodes: number, event: number): ScanJob<Past> {
  const last = new Int32Array(nodes).fill(-1);
  /** Display-only events that are in the past because they caused an event in it. */
  const displayOnly = new Set<number>();
  let next = event;
  let count = 0;
  let result: Past | undefined;
  include(columnArraysOf(columns), event);
  return {
    get result() {
      return result;
    },
    advance(maxEvents) {
      if (result !== undefined) return true;
      const rows = columnArraysOf(columns);
      const { node, kind } = rows;
      const stop = Math.max(-1, next - maxEvents);
      for (; next > stop; next--) {
        if (isProcessEvent(kind[next]!) ? next > last[node[next]!]! : !displayOnly.has(next)) continue;
        count++;
        const cause = causeOf(rows, next);
        if (cause >= 0) include(rows, cause);
        const other = otherCauseOf(rows, next);
        if (other >= 0) include(rows, other);
      }
      if (next >= 0) return false;
      result = {
        event,
        last: (lane) => last[lane] ?? -1,
        has: (i) => (isProcessEvent(columns.kind[i]!) ? i <= (last[columns.node[i]!] ?? -1) : displayOnly.has(i)),
        events: count - 1,
        nodes: last.reduce((sum, end) => sum + (end >= 0 ? 1 : 0), 0),
      };
      return true;
    },
  };

  function include({ node, kind }: ColumnArrays, i: number): void {
    if (!isProcessEvent(kind[i]!)) displayOnly.add(i);
    else if (last[node[i]!]! < i) last[node[i]!] = i;
  }
}

function startFuture(columns: Columns, nodes: number, event: number, total: number): ScanJob<Future> {
  const first = new Int32Array(nodes).fill(NEVER);
  /** Display-only events caused by other display-only events. For the rest, their cause decides membership. */
  const displayOnly = new Set<number>();
  if (isProcessEvent(columns.kind[event]!)) first[columns.node[event]!] = event;
  else displayOnly.add(event);
  let next = event + 1;
  let count = 1;
  let result: Future | undefined;
  return {
    get result() {
      return result;
    },
    advance(maxEvents) {
      if (result !== undefined) return true;
      const rows = columnArraysOf(columns);
      const { node, kind } = rows;
      const stop = Math.min(total, next + maxEvents);
      for (; next < stop; next++) {
        const lane = node[next]!;
        const inProcess = isProcessEvent(kind[next]!);
        if (inProcess && first[lane]! <= next) {
          count++;
          continue;
        }
        const cause = causeOf(rows, next);
        const other = otherCauseOf(rows, next);
        if (!(cause >= event && contains(rows, cause)) && !(other >= event && contains(rows, other))) continue;
        count++;
        if (inProcess) first[lane] = next;
        else if (
          displayOnly.has(cause) ||
          displayOnly.has(other) ||
          isDisplayOnly(rows, cause) ||
          isDisplayOnly(rows, other)
        )
          displayOnly.add(next);
      }
      if (next < total) return false;
      result = {
        first: (lane) => (first[lane] === undefined || first[lane] === NEVER ? -1 : first[lane]),
        has: (i) => i >= event && i < total && contains(columnArraysOf(columns), i),
        events: count - 1,
        nodes: first.reduce((sum, start) => sum + (start < NEVER ? 1 : 0), 0),
      };
      return true;
    },
  };

  function contains(rows: ColumnArrays, i: number): boolean {
    if (isProcessEvent(rows.kind[i]!)) return (first[rows.node[i]!] ?? NEVER) <= i;
    return (
      displayOnly.has(i) ||
      containsProcessEvent(rows, causeOf(rows, i)) ||
      containsProcessEvent(rows, otherCauseOf(rows, i))
    );
  }

  function containsProcessEvent(rows: ColumnArrays, i: number): boolean {
    return i >= 0 && isProcessEvent(rows.kind[i]!) && (first[rows.node[i]!] ?? NEVER) <= i;
  }
}

function isDisplayOnly(rows: ColumnArrays, i: number): boolean {
  return i >= 0 && !isProcessEvent(rows.kind[i]!);
}
