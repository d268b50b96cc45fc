/**
 * Reconstructs each node's wall clock from a trace. Hybrid clocks need a physical time at every event, not only where a
 * process read its clock.
 *
 * A simulated trace has each clock's initial offset and drift in its header and their changes in `clock-set` events, so
 * the kernel's own arithmetic gives exact readings. A recorded trace has only its readings. Between two readings the
 * clock is assumed not to drift, and before the first it has the offset of the first. A node without any data shows the
 * trace's own time and is not `known`.
 */
import { firstWhere } from '../../base/structures/binary-search';
import { createClock, jumpClock, setDrift, wallUs } from '../../kernel/clock';
import type { Clock } from '../../kernel/clock';
import type { EventDetails } from '../../kernel/event';
import { KIND } from '../../kernel/event';
import type { EventLog } from '../../kernel/log';
import type { Trace } from '../trace';

/** From `event` on (-1: from the start), the clock reads `wallUs` at true time `baseUs` and runs fast by `driftPpm`. */
export interface ClockChange {
  readonly event: number;
  readonly node: number;
  readonly baseUs: number;
  readonly wallUs: number;
  readonly driftPpm: number;
}

export interface WallClocks {
  /** Returns a node's clock reading at time `tUs`, given that `event` is the latest event. */
  at(node: number, event: number, tUs: number): number;
  /** Returns whether the trace has data on this node's clock. */
  known(node: number): boolean;
}

/** Limit on the number of changes, because a recorded trace may consist entirely of readings. */
const MAX_CHANGES = 200_000;

/** Extracts the wall clock changes of a simulated or recorded trace, in event order. */
export function clockChanges(trace: Pick<Trace, 'header'> & EventLog): ClockChange[] {
  const changes: ClockChange[] = [];
  const clocks = new Map<number, Clock>();
  const { clocks: specs, nodes } = trace.header;
  if (specs !== undefined) {
    nodes.forEach(({ id }, node) => {
      const { offset = 0, drift = 0 } = Object.hasOwn(specs, id) ? specs[id]! : {};
      initClock(node, offset, drift);
    });
  }
  for (let i = 0; i < trace.length && changes.length < MAX_CHANGES; i++) {
    const kind = trace.kind[i]!;
    if (kind === KIND.clock) read(i, trace.detail(i) as EventDetails['clock']);
    else if (kind === KIND['clock-set']) set(i, trace.detail(i) as EventDetails['clock-set']);
    else if (kind === KIND.restart) restart(i);
  }
  return changes;

  function initClock(node: number, offsetUs: number, driftPpm: number): Clock {
    const clock = createClock({ offsetUs, driftPpm, uncertaintyUs: 0 });
    clocks.set(node, clock);
    changes.push({ event: -1, node, baseUs: 0, wallUs: offsetUs, driftPpm });
    return clock;
  }

  function read(i: number, { clock: clockKind, reading }: EventDetails['clock']): void {
    if (clockKind !== 'wall' || typeof reading !== 'number') return;
    correct(i, reading);
  }

  /** Adjusts the modelled clock so that it matches `reading` from event `i` on. */
  function correct(i: number, reading: number): void {
    const [node, t] = [trace.node[i]!, trace.t[i]!];
    const clock = clocks.get(node) ?? initClock(node, reading - t, 0);
    const errorUs = reading - wallUs(clock, t);
    if (errorUs === 0) return;
    jumpClock(clock, t, errorUs);
    record(i, node, clock);
  }

  /** A restart rebases the clock on a whole microsecond, which is visible if the clock drifts. */
  function restart(i: number): void {
    const clock = clocks.get(trace.node[i]!);
    if (clock === undefined || clock.driftPpm === 0) return;
    jumpClock(clock, trace.t[i]!, 0);
    record(i, trace.node[i]!, clock);
  }

  function set(i: number, { from, to, drift }: EventDetails['clock-set']): void {
    const [node, t] = [trace.node[i]!, trace.t[i]!];
    const clock = clocks.get(node) ?? initClock(node, from === undefined ? 0 : from - t, 0);
    if (typeof to === 'number') jumpClock(clock, t, to - wallUs(clock, t));
    if (typeof drift === 'number') setDrift(clock, t, drift);
    record(i, node, clock);
  }

  function record(event: number, node: number, { baseUs, wallUs: readingUs, driftPpm }: Clock): void {
    changes.push({ event, node, baseUs, wallUs: readingUs, driftPpm });
  }
}

/** Creates a clock lookup from the changes. Queries may come in any order, but event order is fastest. */
export function wallClocks(changes: readonly ClockChange[]): WallClocks {
  const perNode = new Map<number, { readonly from: number[]; readonly clocks: Clock[]; now: number }>();
  for (const { event, node, baseUs, wallUs: readingUs, driftPpm } of changes) {
    let history = perNode.get(node);
    if (history === undefined) perNode.set(node, (history = { from: [], clocks: [], now: 0 }));
    history.from.push(event);
    history.clocks.push({ baseUs, wallUs: readingUs, monotonicUs: 0, driftPpm, uncertaintyUs: 0 });
  }
  return {
    at(node, event, tUs) {
      const history = perNode.get(node);
      if (history === undefined) return tUs;
      const { from, clocks } = history;
      if (from[history.now]! > event) history.now = lastNotAfter(from, event);
      while (history.now + 1 < from.length && from[history.now + 1]! <= event) history.now++;
      return wallUs(clocks[history.now]!, tUs);
    },
    known: (node) => perNode.has(node),
  };
}

function lastNotAfter(from: readonly number[], event: number): number {
  return firstWhere(1, Math.max(1, from.length), (i) => from[i]! > event) - 1;
}
