/** Answers the queries of a list of traces, for a file and for the receiver. */
import type { TraceSummary } from '../../trace/span-report/explanation';
import { worstFirst } from './worst-first';
import { connectProblems, groupByProblem, listedProblem } from './problem-groups';
import type { DroppedTraces, ListedProblem } from './problem-groups';
import { createTraceFilter } from './trace-search';
import type { SearchableTrace } from './trace-search';

export interface TraceQuery {
  /** The position of the first trace, from 0. */
  readonly from: number;
  readonly count: number;
  /** Words and durations that must all match a trace; see `trace-search.ts`. */
  readonly filter?: string;
  /** The key of the problem or the client error that a trace must have. */
  readonly problem?: string | undefined;
  /** Default: the traces that have the filter as a phrase, then those with a problem, and then worst first. */
  readonly newestFirst?: boolean;
}

export interface FoundSummary extends TraceSummary {
  /** The texts of the trace that match the filter, other than its title. */
  readonly matches?: readonly string[];
}

export interface TracePage {
  readonly traces: readonly FoundSummary[];
  /** Number of traces that match the query. */
  readonly total: number;
  /** The positions of the failed traces among all that match. */
  readonly failedAt: readonly number[];
  /** The problems of all traces that match, worst first. */
  readonly problems: readonly ListedProblem[];
  /** Says in a few words that traces were not searched, such as “12 older traces dropped”. */
  readonly gap?: string | undefined;
}

const TRACES_PER_SLICE = 50;

/** `traces` must be newest first if the query asks for that order. */
export function* queryTraces(
  traces: readonly SearchableTrace[],
  { from, count, filter = '', problem, newestFirst = false }: TraceQuery,
  dropped?: ReadonlyMap<string, DroppedTraces>,
): Generator<void, TracePage> {
  const search = createTraceFilter(filter);
  const hasProblem = problem === undefined ? undefined : problemTest(problem, traces, dropped);
  const found: SearchableTrace[] = [];
  for (const [n, trace] of traces.entries()) {
    if (n % TRACES_PER_SLICE === 0) yield;
    if (hasProblem?.(trace.summary) !== false && search.accepts(trace)) found.push(trace);
  }
  const exact = new Set(newestFirst ? [] : found.filter(search.hasAsPhrase));
  if (!newestFirst)
    found.sort((a, b) => Number(exact.has(b)) - Number(exact.has(a)) || problemsFirst(a.summary, b.summary));
  const isWholeList = filter === '' && problem === undefined;
  const groups = groupByProblem(
    found.map(({ summary }) => summary),
    { dropped: isWholeList ? dropped : undefined },
  );
  const page = found.slice(from, from + count);
  return {
    traces: page.map((trace) =>
      filter === '' ? trace.summary : { ...trace.summary, matches: search.matchesIn(trace) },
    ),
    total: found.length,
    failedAt: [...found.keys()].filter((position) => found[position]!.summary.failed),
    problems: groups.filter(({ keptCount }) => keptCount > 0).map(listedProblem),
  };
}

function problemTest(
  key: string,
  traces: readonly SearchableTrace[],
  dropped: ReadonlyMap<string, DroppedTraces> | undefined,
): (summary: TraceSummary) => boolean {
  const groupKeyOf = connectProblems(
    traces.map(({ summary }) => summary),
    dropped,
  );
  return ({ problem, clientError }) =>
    [problem ?? clientError, problem?.duplicate].some(
      (own) => own !== undefined && groupKeyOf(own.key) === groupKeyOf(key),
    );
}

/** `worstFirst` ranks N+1 calls and pool waits among the healthy traces. */
function problemsFirst(a: TraceSummary, b: TraceSummary): number {
  return Number(a.problem === undefined) - Number(b.problem === undefined) || worstFirst(a, b);
}
