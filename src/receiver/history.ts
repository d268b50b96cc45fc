/** What the receiver remembers of dropped traces: a problem keeps its count, and a route its usual time. */
import { runToEnd } from '../base/job';
import { operationTimesOf } from '../span-analysis/lists/operation-times';
import { newestFirst, requestKeyOf } from '../span-analysis/lists/problem-groups';
import type { DroppedTraces, ProblemGroup, Tally } from '../span-analysis/lists/problem-groups';
import { siteKeyOf } from '../span-analysis/lists/problem-sites';
import { MIN_SUCCESSES, isServedSuccess, noteFirstStart, routeKey } from '../span-analysis/lists/slow-requests';
import type { DroppedSuccess, EarlierRequests } from '../span-analysis/lists/slow-requests';
import type { ListedTrace } from '../span-analysis/trace-list';
import type { TraceSummary } from '../trace/span-report/explanation';

/** A trace as the group with this key has it. */
export interface Occurrence {
  readonly key: string;
  readonly summary: TraceSummary;
}

export interface History extends EarlierRequests {
  /** By the key of the problem or the client error. */
  readonly problems: ReadonlyMap<string, DroppedTraces>;
  /** `passed` has the groups whose `okSince` counts it. */
  add(trace: ListedTrace, listed: readonly Occurrence[], passed: readonly ProblemGroup[]): void;
}

const MAX_PROBLEMS = 500;
const MAX_ROUTES = 1_000;
const MAX_FIRST_STARTS = 5_000;
/** For each problem: the number of different requests, and for each route: the number of durations. */
const MAX_REQUESTS = 20;
/** This exceeds the number of sites that the host gets, so the host knows when the history has lost a site. */
const MAX_SITES = 50;
const MAX_SUCCESSES = 100;

export function createHistory(): History {
  const problems = new Map<string, DroppedTraces>();
  const successes = new Map<string, DroppedSuccess[]>();
  const firstStarts = new Map<string, number>();

  function update(key: string, change: (earlier: DroppedTraces) => Partial<DroppedTraces>): void {
    const earlier = problems.get(key) ?? { occurrences: [], passes: [] };
    setAsLatest(problems, key, { ...earlier, ...change(earlier) }, MAX_PROBLEMS);
  }

  function addSuccess({ summary, spans }: ListedTrace): void {
    const own = successes.get(routeKey(summary)) ?? [];
    const { us, startMs } = summary;
    const times = own.length < MIN_SUCCESSES ? runToEnd(operationTimesOf(spans)) : undefined;
    if (own.push({ summary: { us, startMs }, ...(times && { times }) }) > MAX_SUCCESSES) own.splice(MIN_SUCCESSES, 1);
    setAsLatest(successes, routeKey(summary), own, MAX_ROUTES);
  }

  return {
    problems,
    successes,
    firstStarts,
    add(trace, listed, passed) {
      const { summary } = trace;
      for (const each of summary.clientError === undefined ? listed : [{ key: summary.clientError.key, summary }])
        update(each.key, ({ occurrences }) => ({ occurrences: withTrace(occurrences, each.summary) }));
      for (const { problem, last } of passed) {
        const isCurrent = (pass: Tally): boolean => newestFirst(pass.summary, last) < 0;
        update(problem.key, ({ passes }) => ({ passes: withTrace(passes.filter(isCurrent), summary) }));
      }
      if (isServedSuccess(summary)) addSuccess(trace);
      noteFirstStart(firstStarts, summary);
      while (firstStarts.size > MAX_FIRST_STARTS) firstStarts.delete(firstStarts.keys().next().value!);
    },
  };
}

/** Returns tallies, newest first, that have one entry for each request and site. A surplus entry keeps its count. */
function withTrace(tallies: readonly Tally[], summary: TraceSummary): Tally[] {
  const hasSite = (tally: Tally, other: TraceSummary): boolean => siteKeyOf(tally.summary) === siteKeyOf(other);
  const equal = tallies.find((each) => requestKeyOf(each.summary) === requestKeyOf(summary) && hasSite(each, summary));
  // A copy does not keep the long texts alive of which the summary has parts.
  const latest =
    equal !== undefined && newestFirst(equal.summary, summary) < 0 ? equal.summary : structuredClone(summary);
  const firstMs = Math.min(summary.startMs ?? Infinity, equal?.firstMs ?? Infinity);
  const all: Tally[] = [
    { summary: latest, count: 1 + (equal?.count ?? 0), firstMs },
    ...tallies.filter((each) => each !== equal),
  ];
  all.sort((a, b) => newestFirst(a.summary, b.summary));
  if (all.length <= MAX_REQUESTS) return all;
  return withoutOldest(all);
}

/** Merges the oldest tally whose site has another one into that one. */
function withoutOldest(tallies: Tally[]): Tally[] {
  const sites = tallies.map(({ summary }) => siteKeyOf(summary));
  const shared = sites.findLastIndex((site, n) => sites.indexOf(site) < n);
  if (shared < 0 && tallies.length <= MAX_SITES) return tallies;
  const from = shared < 0 ? tallies.length - 1 : shared;
  const to = shared < 0 ? from - 1 : sites.lastIndexOf(sites[from]!, from - 1);
  const [oldest, heir] = [tallies[from]!, tallies[to]!];
  const merged = { ...heir, count: heir.count + oldest.count, firstMs: Math.min(heir.firstMs!, oldest.firstMs!) };
  return tallies.with(to, merged).toSpliced(from, 1);
}

function setAsLatest<V>(map: Map<string, V>, key: string, value: V, maxSize: number): void {
  map.delete(key);
  if (map.set(key, value).size > maxSize) map.delete(map.keys().next().value!);
}
