/** Finds the events that show how each voting round ended, so that a story includes them. */
import { addTo } from '../../base/structures/collections';
import { KIND } from '../../kernel/event';
import { matchPhrase } from '../labels/phrases';
import type { Trace } from '../trace';
import { createQuorumRows } from './quorum-rows';

export interface RoundOutcomes {
  /** Call for every event of a finished trace, in order. */
  add(event: number): void;
  /** Returns the events that a story must show if it shows this one. Valid once all events are added. */
  shownWith(event: number): readonly number[];
  /** Whether a count only repeats the quorum that another node has reached, as each replica does in PBFT. */
  isRepeated(count: number): boolean;
}

/** A round without a quorum so far: its last count, or -1, and its other rows, such as refusals. */
interface OpenRound {
  count: number;
  readonly others: number[];
}

const NONE: readonly number[] = [];

export function createRoundOutcomes(trace: Trace): RoundOutcomes {
  const rowAt = createQuorumRows(trace);
  const open = new Map<number, OpenRound>();
  const repeated = new Set<number>();
  const dependents = new Map<number, number[]>();

  return {
    add(event) {
      read(event);
      if (event === trace.length - 1) for (const round of open.values()) close(round);
    },
    shownWith: (event) => dependents.get(event) ?? NONE,
    isRepeated: (count) => repeated.has(count),
  };

  function read(event: number): void {
    const row = rowAt(event);
    if (row === undefined || row.isObserved === true) return;
    const isCount = trace.kind[event] === KIND.quorum;
    if (row.isRepeated === true) repeated.add(event);
    if (row.state === 'reached' && isCount && matchPhrase(trace, event)?.phrase.story !== false)
      addTo(dependents, trace.cause[event]!, event);
    if (row.state !== 'open') return void open.delete(row.round);
    const round = open.get(row.round) ?? { count: -1, others: [] };
    open.set(row.round, round);
    if (isCount) round.count = event;
    else round.others.push(event);
  }

  function close({ count, others }: OpenRound): void {
    // A round that is still counting when the trace ends has not failed.
    if (count < 0 || (others.length === 0 && trace.t[count] === trace.t[trace.length - 1])) return;
    addTo(dependents, trace.cause[count]!, count);
    for (const other of others) {
      addTo(dependents, other, count);
      addTo(dependents, count, other);
    }
  }
}
