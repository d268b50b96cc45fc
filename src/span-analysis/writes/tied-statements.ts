/**
 * Orders the statements that have one start. The JavaScript SDK truncates start times to milliseconds, so this is usual
 * for a fast database. The order of a file is no evidence, because a collector or a store can change it.
 */
import { durationOf } from '../../spans/span';
import { TOLERANCE_NS } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { TimedQuery } from './transactions';

/** The queries of one span at one time. */
type Unit = TimedQuery[];
type Step = 'acquire' | 'begin' | 'work' | 'end';

/** The usual order of the steps, from each state of the connection. */
const NEXT_STEPS = {
  idle: ['acquire', 'begin', 'work', 'end'],
  open: ['work', 'end', 'acquire', 'begin'],
  ending: ['end', 'acquire', 'begin', 'work'],
} as const satisfies Record<string, readonly Step[]>;

/** `queries` are sorted by their time, and those of a span are adjacent. */
export function withTiesResolved(graph: SpanGraph, queries: TimedQuery[]): TimedQuery[] {
  if (queries.every((query, n) => query.at !== queries[n + 1]?.at)) return queries;
  const ordered: TimedQuery[] = [];
  let state: keyof typeof NEXT_STEPS = 'idle';
  const add = (unit: Unit): void => {
    for (const query of unit) {
      const step = stepOf(query);
      if (step === 'begin' || step === 'end') state = step === 'begin' ? 'open' : 'idle';
      // A transaction does no further work after a failed statement.
      else if (state === 'open' && query.response !== 'ok') state = 'ending';
      ordered.push(query);
    }
  };
  for (const units of tiedUnits(queries)) {
    const isConnection = ([query]: Unit): boolean => graph.facts[query!.span]!.db?.acquiredAt !== undefined;
    // Nothing can follow a statement within its millisecond if it takes a millisecond itself.
    const isLast = (unit: Unit): boolean =>
      !isConnection(unit) && durationOf(graph.spans[unit[0]!.span]!) >= TOLERANCE_NS;
    const pending: Record<Step, Unit[]> = { acquire: [], begin: [], work: [], end: [] };
    for (const unit of units.toReversed())
      if (!isConnection(unit) && !isLast(unit)) pending[unit.length === 1 ? stepOf(unit[0]!) : 'work'].push(unit);
    const takeNext = (): Unit | undefined => {
      // The work that comes with a new connection does not belong to the transaction that ends.
      const steps = NEXT_STEPS[state === 'open' && pending.acquire.length > 0 ? 'ending' : state];
      return pending[steps.find((step) => pending[step].length > 0) ?? 'work'].pop();
    };
    for (const unit of units.filter(isConnection)) add(unit);
    // A write beside a BEGIN may have preceded it, and committed by itself. A transaction that also ends here has it.
    const isDoubtful = state === 'idle' && pending.begin.length > 0 && pending.end.length === 0;
    for (let unit = takeNext(); unit !== undefined; unit = takeNext()) add(isDoubtful ? unit.map(withDoubt) : unit);
    for (const unit of units.filter(isLast)) add(unit);
  }
  return ordered;
}

function withDoubt(query: TimedQuery): TimedQuery {
  return stepOf(query) === 'work' && query.response === 'ok' ? { ...query, mayBeOutside: true } : query;
}

function tiedUnits(queries: readonly TimedQuery[]): Unit[][] {
  const ties: Unit[][] = [];
  for (const [n, query] of queries.entries()) {
    const previous = queries[n - 1];
    if (previous?.at !== query.at) ties.push([[query]]);
    else if (previous.span !== query.span) ties.at(-1)!.push([query]);
    else ties.at(-1)!.at(-1)!.push(query);
  }
  return ties;
}

function stepOf({ statement: { kind } }: TimedQuery): Step {
  if (kind === 'commit' || kind === 'rollback') return 'end';
  return kind === 'acquire' || kind === 'begin' ? kind : 'work';
}
