/** Groups traces by their problem, for the side bar, the list of a file and `faultline explain`. */
import { firstWhere } from '../../base/structures/binary-search';
import { addTo } from '../../base/structures/collections';
import type { SpanError, TraceProblem, TraceSummary } from '../../trace/span-report/explanation';
import { qualifiedName } from '../../trace/span-report/text';
import { countedOnce } from './counted-once';
import { ANY_PROBLEM, connectKeys } from './problem-keys';
import type { ProblemKeys } from './problem-keys';
import { worstFirst } from './worst-first';

/** A trace that stands for `count` traces. It is the latest of them. */
export interface Tally {
  readonly summary: TraceSummary;
  readonly count: number;
  /** The start of the earliest of several traces. */
  readonly firstMs?: number;
}

/** What the receiver remembers of the traces that it has dropped, for one problem. */
export interface DroppedTraces {
  readonly occurrences: readonly Tally[];
  readonly passes: readonly Tally[];
}

/** A group without its traces, which is small enough to send with each update of a list. */
export interface ListedProblem {
  /** The problem as the worst trace has it, with the key of the first occurrence. */
  readonly problem: TraceProblem;
  /** The latest errors whose messages differ from that of `problem` and from each other, and the number of all such. */
  readonly otherErrors: readonly SpanError[];
  readonly otherErrorCount: number;
  /** The requests of the traces, such as `shop POST /orders`. */
  readonly routes: readonly string[];
  /** A dropped trace only if all are dropped. */
  readonly worst: TraceSummary;
  readonly last: TraceSummary;
  readonly count: number;
  /** The number of occurrences whose traces can be opened. */
  readonly keptCount: number;
  /** The number of successful requests after the last occurrence that repeat the request of an occurrence. */
  readonly okSince: number;
  /** The most such requests in a row between two occurrences. An `okSince` up to this number is usual for the problem. */
  readonly okBetween: number;
}

export interface ProblemGroup extends ListedProblem {
  /** The keys of all occurrences, including their `throwKeys`. */
  readonly keys: ReadonlySet<string>;
  /** The kept traces, worst first. One request stands for the others of its batch. */
  readonly traces: readonly TraceSummary[];
  /** The number of kept traces with the problem, including each request of a batch. */
  readonly affectedCount: number;
  /** Including the dropped ones, newest first. */
  readonly occurrences: readonly Tally[];
  /** The requests that `okSince` counts. */
  readonly passes: readonly Tally[];
}

interface GroupOptions {
  /** Default: `problem`. */
  readonly field?: 'problem' | 'clientError';
  /** By the key of the problem. */
  readonly dropped?: ReadonlyMap<string, DroppedTraces> | undefined;
}

const NOTHING_DROPPED: DroppedTraces = { occurrences: [], passes: [] };
const MAX_OTHER_ERRORS = 4;

/** Returns the groups in the order of their worst traces. Traces without a problem are in no group. */
export function groupByProblem(
  summaries: readonly TraceSummary[],
  { field = 'problem', dropped }: GroupOptions = {},
): ProblemGroup[] {
  const groupKeyOf = field === 'problem' ? connectProblems(summaries, dropped) : (key: string): string => key;
  const byKey = new Map<string, TraceSummary[]>();
  const droppedByKey = new Map<string, [key: string, traces: DroppedTraces][]>();
  for (const entry of dropped ?? []) {
    if (!entry[1].occurrences[0]?.summary[field]) continue;
    byKey.set(groupKeyOf(entry[0]), []);
    addTo(droppedByKey, groupKeyOf(entry[0]), entry);
  }
  for (const summary of summaries.flatMap(byProblem))
    if (summary[field] !== undefined) addTo(byKey, groupKeyOf(summary[field].key), summary);
  if (byKey.size === 0) return [];
  const earlierOccurrences = [...droppedByKey.values()].flat().flatMap(([, { occurrences }]) => occurrences);
  const affected = [...[...byKey.values()].flat(), ...earlierOccurrences.map(({ summary }) => summary)];
  const successes = successesByLine(summaries, new Set(affected.map(lineOf)));
  const groupOf = ([groupKey, all]: [string, TraceSummary[]]): ProblemGroup => {
    const traces = countedOnce(all);
    const histories = droppedByKey.get(groupKey) ?? [];
    const earlier = histories.map(([, each]) => each).reduce(joinDropped, NOTHING_DROPPED);
    const occurrences = [...traces.map(once), ...earlier.occurrences].sort((a, b) => newestFirst(a.summary, b.summary));
    const problems = occurrences.map(({ summary }) => summary[field]!);
    const keys = keysOfAll(problems);
    const last = occurrences[0]!.summary;
    const worst = traces.sort(worstFirst)[0] ?? last;
    const repeats = repeatsOf(occurrences, successes).filter((summary) => lacksProblem(summary, keys));
    const isLater = (summary: TraceSummary): boolean => newestFirst(summary, last) < 0;
    const passes = [
      ...repeats.filter(isLater).map(once),
      ...earlier.passes.filter(({ summary }) => isLater(summary) && lacksProblem(summary, keys)),
    ];
    const routes = routesOf([...traces, ...earlier.occurrences.map(({ summary }) => summary)]);
    const counts = { count: totalOf(occurrences), keptCount: traces.length, okSince: totalOf(passes) };
    const okBetween = longestRunBetween(occurrences, repeats);
    // A dismissal and the history refer to this key, so it must not change with a new message.
    const problem = { ...worst[field]!, key: histories[0]?.[0] ?? problems.at(-1)!.key };
    const others = otherErrorsOf(worst[field]!, problems);
    const members = { traces, affectedCount: all.length, occurrences, passes };
    return { problem, ...others, keys, routes, worst, last, ...counts, okBetween, ...members };
  };
  return Array.from(byKey, groupOf).sort((a, b) => worstFirst(a.worst, b.worst));
}

/** Returns a summary for each problem of a trace. Each has that problem as its own. */
function byProblem(summary: TraceSummary): TraceSummary[] {
  const problem = summary.problem?.duplicate;
  return problem === undefined ? [summary] : [summary, { ...summary, problem }];
}

/** Returns a function whose result is equal for the keys of one group. */
export function connectProblems(
  summaries: readonly TraceSummary[],
  dropped: GroupOptions['dropped'],
): (key: string) => string {
  const problems: ProblemKeys[] = [];
  for (const { problem } of summaries) if (problem?.throwKeys?.length) problems.push(problem);
  for (const [key, { occurrences }] of dropped ?? [])
    for (const { problem } of occurrences.map(({ summary }) => summary))
      if (problem !== undefined) problems.push({ key, throwKeys: [problem.key, ...(problem.throwKeys ?? [])] });
  return connectKeys(problems);
}

function joinDropped(a: DroppedTraces, b: DroppedTraces): DroppedTraces {
  return { occurrences: [...a.occurrences, ...b.occurrences], passes: [...a.passes, ...b.passes] };
}

function keysOfAll(problems: readonly TraceProblem[]): Set<string> {
  const keys = new Set<string>();
  for (const { key, throwKeys } of problems) {
    keys.add(key);
    for (const each of throwKeys ?? []) keys.add(each);
  }
  return keys;
}

function otherErrorsOf(
  shown: TraceProblem,
  problems: readonly TraceProblem[],
): Pick<ListedProblem, 'otherErrors' | 'otherErrorCount'> {
  const errors = new Map<string, SpanError>();
  for (const { key, error } of problems) if (key !== shown.key && !errors.has(key)) errors.set(key, error!);
  return { otherErrors: [...errors.values()].slice(0, MAX_OTHER_ERRORS), otherErrorCount: errors.size };
}

export function listedProblem({
  problem,
  otherErrors,
  otherErrorCount,
  routes,
  worst,
  last,
  count,
  keptCount,
  okSince,
  okBetween,
}: ProblemGroup): ListedProblem {
  return { problem, otherErrors, otherErrorCount, routes, worst, last, count, keptCount, okSince, okBetween };
}

/** Returns a key that is equal for requests to one service with the same method and URL. */
export function requestKeyOf(summary: TraceSummary): string {
  return `${summary.service}\n${lineOf(summary)}`;
}

export function hasSucceeded({ failed, lacksSuccess, rootMissing }: TraceSummary): boolean {
  return !failed && lacksSuccess !== true && rootMissing !== true;
}

export function newestFirst(a: TraceSummary, b: TraceSummary): number {
  return (b.startMs ?? 0) - (a.startMs ?? 0);
}

export function totalOf(tallies: readonly Pick<Tally, 'count'>[]): number {
  return tallies.reduce((sum, { count }) => sum + count, 0);
}

/** `keys` are those of a group. */
export function lacksProblem({ problem, isInFailedBatch }: TraceSummary, keys: ReadonlySet<string>): boolean {
  if (isInFailedBatch === true) return false;
  const isOwn = (key: string): boolean => key === ANY_PROBLEM || keys.has(key);
  return problem === undefined || !(isOwn(problem.key) || problem.furtherKeys?.some(isOwn));
}

/** `occurrences` are newest first. One that stands for dropped traces hides their times, so only later runs count. */
function longestRunBetween(occurrences: readonly Tally[], successes: readonly TraceSummary[]): number {
  const merged = occurrences.findIndex(({ count }) => count > 1);
  const known = merged < 0 ? occurrences.length : merged + 1;
  const runs = new Int32Array(known + 1);
  for (const success of known > 1 ? successes : [])
    runs[firstWhere(0, known, (k) => newestFirst(success, occurrences[k]!.summary) < 0)]!++;
  return runs.subarray(1, known).reduce((longest, run) => Math.max(longest, run), 0);
}

/** Most traces are successes, so they are indexed by a text that they have already. */
function successesByLine(summaries: readonly TraceSummary[], lines: ReadonlySet<string>): Map<string, TraceSummary[]> {
  const byLine = new Map(Array.from(lines, (line): [string, TraceSummary[]] => [line, []]));
  for (const summary of summaries) if (hasSucceeded(summary)) byLine.get(lineOf(summary))?.push(summary);
  return byLine;
}

/** Returns the successes that have the service and the request of an occurrence. */
function repeatsOf(occurrences: readonly Tally[], successes: ReadonlyMap<string, TraceSummary[]>): TraceSummary[] {
  const requests = new Map(occurrences.map(({ summary }) => [requestKeyOf(summary), summary]));
  return [...requests.values()].flatMap((failed) =>
    successes.get(lineOf(failed))!.filter(({ service }) => service === failed.service),
  );
}

function lineOf({ request, name }: TraceSummary): string {
  return request?.line ?? name;
}

function once(summary: TraceSummary): Tally {
  return { summary, count: 1 };
}

function routesOf(traces: readonly TraceSummary[]): string[] {
  return [...new Map(traces.map((trace) => [`${trace.service}\n${trace.name}`, trace])).values()].map(qualifiedName);
}
