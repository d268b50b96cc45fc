/** Summarizes the buffered traces, orders them, and answers the queries of the lists. */
import { runToEnd } from '../base/job';
import { analyzeSpans } from '../span-analysis/analyze';
import { createRequestSummarizer } from '../span-analysis/batches/request-summaries';
import { groupByProblem } from '../span-analysis/lists/problem-groups';
import type { DroppedTraces, ProblemGroup, Tally } from '../span-analysis/lists/problem-groups';
import type { ProblemSite } from '../span-analysis/lists/problem-sites';
import { routeKey, withSlowProblems } from '../span-analysis/lists/slow-requests';
import { comparedTraceOf } from '../span-analysis/lists/trace-comparison';
import type { ComparedTrace } from '../span-analysis/lists/trace-comparison';
import { queryTraces } from '../span-analysis/lists/trace-query';
import type { TracePage } from '../span-analysis/lists/trace-query';
import { searchTextOf } from '../span-analysis/lists/trace-search';
import { summarizeTrace } from '../span-analysis/trace-list';
import type { Records } from '../spans/batches/own-records';
import { linkTraces } from '../spans/linked-traces';
import type { LinkedTraces } from '../spans/linked-traces';
import { createPeerNames } from '../spans/peer-names';
import type { Log, Origin, Span } from '../spans/span';
import { groupTraces, rootOf } from '../spans/trace-groups';
import type { TraceProblem } from '../trace/span-report/explanation';
import { droppedLabel } from './dropped';
import { createEvidenceCollector } from './fix-evidence';
import type { EvidenceCollector } from './fix-evidence';
import { createHistory } from './history';
import type { History } from './history';
import { createHousekeepingTest } from './housekeeping';
import { failedOperationOf } from './operation-runs';
import type { FailedOperation } from './operation-runs';
import type { Pauses } from './pauses';
import type { FixEvidence, ListQuery, ReceivedTrace, Route, TraceChoices } from './receiving';
import { isHealthCheck } from './routes';
import { createSlicedAnalysis } from './sliced-analysis';
import type { AfterAnalysis } from './sliced-analysis';
import type { BufferedTrace, TraceBuffer } from './trace-buffer';

export interface IndexedTrace {
  readonly trace: BufferedTrace;
  /** The start of the request, but no later than its arrival, so that a clock that is ahead cannot keep it first. */
  readonly orderMs: number;
  readonly summary: ReceivedTrace;
  /** Increases with each change of its records, or of the names of its peers. */
  readonly revision: number;
  /** The trace and those of its consumers. */
  readonly members: readonly BufferedTrace[];
  /** The spans of the members, without duplicates. */
  readonly spans: readonly Span[];
  readonly logs: readonly Log[];
  /** Returns the text that a filter searches. It is built on first use. */
  searchText(): string;
}

export interface ReceivedGroup extends ProblemGroup {
  evidenceOf(site: ProblemSite): FixEvidence | undefined;
}

export interface TraceIndex {
  readonly history: History;
  readonly evidence: EvidenceCollector;
  /** Marks the order as stale after the buffer has changed. */
  invalidate(): void;
  /** The other functions analyse the new traces at once, which blocks the senders. */
  readonly afterAnalysis: AfterAnalysis;
  entryOf(trace: BufferedTrace): IndexedTrace;
  readonly linkHoleOf: LinkedTraces['holeOf'];
  /** Returns the spans of one trace as a file has them: without duplicates and cycles. */
  spansOf(trace: BufferedTrace): readonly Span[];
  /** All traces that have spans, except for the consumers that are shown with a request. Newest first. */
  all(): readonly IndexedTrace[];
  /** Includes those of hidden routes. */
  problemGroups(): readonly ProblemGroup[];
  /** Omits the traces of hidden routes. */
  listedGroups(field: 'problem' | 'clientError'): readonly ReceivedGroup[];
  hide(routes: readonly Route[]): void;
  isHidden(trace: BufferedTrace): boolean;
  /** Returns the newest trace that may take the view, and whether a newer one still waits for its root span. */
  toFollow(nowMs: number): { readonly trace: BufferedTrace | undefined; readonly isWaiting: boolean };
  list(query: ListQuery): TracePage;
  /** Throws if the trace is no longer kept. */
  timesOf(trace: string): ComparedTrace;
  choices(selected: BufferedTrace | undefined): TraceChoices;
}

interface CleanedTrace extends Records {
  readonly revision: number;
  namesRevision: number;
  /** How often other traces have changed the name of one of its peers. */
  renames: number;
}

/** Number of traces that are offered above the diagram. */
const MAX_CHOICES = 190;
/** The route of a trace is unknown until its root span arrives. By default, each SDK exports every 5 s. */
const ROOT_WAIT_MS = 10_000;

const failedOperations = new WeakMap<TraceProblem, FailedOperation | undefined>();

export function createTraceIndex(buffer: TraceBuffer, origin: Origin, pauses: Pauses): TraceIndex {
  /** An entry is valid while the sum of its members' revisions is unchanged. */
  const entries = new WeakMap<BufferedTrace, IndexedTrace>();
  const cleaned = new WeakMap<BufferedTrace, CleanedTrace>();
  const names = createPeerNames();
  const history = createHistory();
  const evidence = createEvidenceCollector();
  let summarizeRequest = createRequestSummarizer(summarizeTrace);
  let links: LinkedTraces | undefined;
  let ordered: readonly IndexedTrace[] | undefined;
  let hidden: ReadonlySet<string> = new Set();
  const isListed = ({ summary }: IndexedTrace | Tally): boolean => hidden.size === 0 || !hidden.has(routeKey(summary));

  function cleanedOf(trace: BufferedTrace): CleanedTrace {
    let known = cleaned.get(trace);
    if (known?.revision !== trace.revision) {
      const spans = runToEnd(groupTraces(trace.spans, names)).groups[0] ?? [];
      known = {
        spans,
        logs: trace.logs,
        revision: trace.revision,
        namesRevision: names.revision,
        renames: known?.renames ?? 0,
      };
      cleaned.set(trace, known);
    }
    if (known.namesRevision !== names.revision && names.apply(known.spans)) known.renames++;
    known.namesRevision = names.revision;
    return known;
  }

  function spansOf(trace: BufferedTrace): readonly Span[] {
    return cleanedOf(trace).spans;
  }

  function linksOf(): LinkedTraces {
    return (links ??= linkTraces(
      [...buffer.traces].flatMap(({ linking }) => linking),
      (id) => (buffer.get(id)?.spans.length ? buffer.get(id)!.spans : undefined),
    ));
  }

  function membersOf(trace: BufferedTrace, { consumersOf }: LinkedTraces): BufferedTrace[] {
    return [trace, ...(consumersOf.get(trace.id) ?? []).flatMap((id) => buffer.get(id) ?? [])];
  }

  function revisionOf(members: readonly BufferedTrace[]): number {
    return members.reduce((sum, member) => sum + member.revision + cleanedOf(member).renames, 0);
  }

  function currentEntry(trace: BufferedTrace, linked: LinkedTraces): IndexedTrace | undefined {
    const cached = entries.get(trace);
    return cached?.revision === revisionOf(membersOf(trace, linked)) ? cached : undefined;
  }

  function entryOf(trace: BufferedTrace): IndexedTrace {
    return currentEntry(trace, linksOf()) ?? runToEnd(newEntry(trace, linksOf()));
  }

  /** It may pause while the buffer changes. Its entry is then outdated by its revision. */
  function* newEntry(trace: BufferedTrace, linked: LinkedTraces): Generator<void, IndexedTrace> {
    const members = membersOf(trace, linked);
    const [revision, whole] = [revisionOf(members), members.map(cleanedOf)];
    const shown = linked.shownSpans(whole.map((each) => each.spans));
    const records = whole.map((each, n) => (each.spans === shown[n] ? each : { spans: shown[n]!, logs: each.logs }));
    const spans = ([] as Span[]).concat(...shown);
    const start = rootOf(spans)?.start;
    const logs = members.flatMap((member) => member.logs);
    const summary = yield* summarizeRequest(records);
    const startMs = start === undefined ? undefined : Number(origin.ns / 1000n) / 1000 + start / 1e6;
    const failedOperation = summary.problem && operationOfProblem(summary.problem, spans);
    evidence.noteProcesses(spans);
    let search: string | undefined;
    const entry = {
      trace,
      orderMs: Math.min(startMs ?? Infinity, trace.arrivedMs),
      revision,
      members,
      spans,
      logs,
      summary: { ...summary, trace: trace.id, startMs, ...(failedOperation && { failedOperation }) },
      searchText: (): string => (search ??= searchTextOf(summary, spans, logs)),
    };
    entries.set(trace, entry);
    return entry;
  }

  function* analyse(): Generator<void, void> {
    if (ordered !== undefined) return;
    // Each trace may name a peer of any other one, so all are read first.
    for (const trace of Array.from(buffer.traces)) if (cleaned.get(trace) !== cleanedOf(trace)) yield;
    const linked = linksOf();
    for (const trace of Array.from(buffer.traces)) {
      if (!isTrace(trace) || linked.joined.has(trace.id) || currentEntry(trace, linked) !== undefined) continue;
      yield* newEntry(trace, linked);
      yield;
    }
  }

  function all(): readonly IndexedTrace[] {
    if (ordered !== undefined) return ordered;
    runToEnd(analyse());
    // The sort is stable, so the most recent trace comes first among equals.
    const newest = [...buffer.traces]
      .reverse()
      .filter((trace) => isTrace(trace) && !linksOf().joined.has(trace.id))
      .map(entryOf)
      .sort((a, b) => b.orderMs - a.orderMs || (b.summary.startMs ?? 0) - (a.summary.startMs ?? 0));
    return (ordered = runToEnd(withSlowProblems(newest, history, pauses.overlap)));
  }

  function listedHistory(): ReadonlyMap<string, DroppedTraces> {
    const listed = (dropped: DroppedTraces): DroppedTraces => ({
      ...dropped,
      occurrences: dropped.occurrences.filter(isListed),
    });
    return new Map(Array.from(history.problems, ([key, dropped]) => [key, listed(dropped)]));
  }

  return {
    history,
    evidence,
    invalidate() {
      ordered = links = undefined;
      summarizeRequest = createRequestSummarizer(summarizeTrace);
    },
    afterAnalysis: createSlicedAnalysis(analyse),
    problemGroups: () => groupByProblem(summariesOf(all()), { dropped: history.problems }),
    listedGroups(field) {
      const groups = groupByProblem(summariesOf(all().filter(isListed)), { field, dropped: listedHistory() });
      const evidenceOf = evidence.among(all());
      return groups.map((group) => ({ ...group, evidenceOf: (site) => evidenceOf(group, site) }));
    },
    entryOf,
    linkHoleOf: (trace) => linksOf().holeOf(trace),
    spansOf,
    all,
    hide: (routes) => (hidden = new Set(routes.map(routeKey))),
    isHidden: (trace) => hidden.size > 0 && isTrace(trace) && !isListed(entryOf(trace)),
    toFollow(nowMs) {
      const isHousekeeping = createHousekeepingTest(all());
      /** A script with a loop looks like housekeeping, so that is followed while there is no other trace. */
      let fallback: BufferedTrace | undefined;
      let isWaiting = false;
      for (const entry of all()) {
        const { trace, summary, spans } = entry;
        if (!isListed(entry) || summary.analysisError !== undefined || isHealthCheck(rootOf(spans)!)) continue;
        if (isHousekeeping(entry)) {
          fallback ??= trace;
          continue;
        }
        if (summary.rootMissing !== true || nowMs - trace.arrivedMs >= ROOT_WAIT_MS) return { trace, isWaiting };
        isWaiting = true;
      }
      return { trace: fallback, isWaiting };
    },
    list(query) {
      const page = runToEnd(
        queryTraces(query.withoutHidden === true ? all().filter(isListed) : all(), query, history.problems),
      );
      return { ...page, gap: droppedLabel(buffer) };
    },
    timesOf(trace) {
      const entry = all().find(({ summary }) => summary.trace === trace);
      if (entry === undefined) throw new Error('This trace was dropped to make room for newer ones.');
      return comparedTraceOf(runToEnd(analyzeSpans(entry.spans, { logs: entry.logs })));
    },
    choices(selected) {
      const listed = pollsLast(all()).filter(isListed);
      const entry = selected && entryOf(selected);
      const rank = listed.findIndex(({ trace }) => trace === selected);
      // The neighbours of the selected trace let “Next trace” and “Previous trace” reach every trace.
      const offered = listed.filter((_, i) => i < MAX_CHOICES || (rank >= 0 && Math.abs(i - rank) <= 1));
      if (entry !== undefined && rank < 0) offered.push(entry);
      const traces = offered.map(({ summary }) => summary);
      return {
        traces,
        shown: selected?.id,
        received: all().length,
        listed: listed.length,
        dropped: droppedLabel(buffer),
      };
    },
  };
}

/** The requests of a batch have one object for its problem, so its spans are searched once. */
function operationOfProblem(problem: TraceProblem, spans: readonly Span[]): FailedOperation | undefined {
  const { originId, category } = problem;
  if (originId !== undefined && !failedOperations.has(problem))
    failedOperations.set(problem, failedOperationOf(spans, originId, category === 'error'));
  return failedOperations.get(problem);
}

/** A program that polls a table or a queue can record many traces of one span each second. */
function pollsLast(entries: readonly IndexedTrace[]): IndexedTrace[] {
  const isHousekeeping = createHousekeepingTest(entries);
  const [others, polls]: [IndexedTrace[], IndexedTrace[]] = [[], []];
  for (const entry of entries) (entry.spans.length === 1 && isHousekeeping(entry) ? polls : others).push(entry);
  return [...others, ...polls];
}

function summariesOf(entries: readonly IndexedTrace[]): ReceivedTrace[] {
  return entries.map(({ summary }) => summary);
}

/** Returns false for an entry that has only log records. */
export function isTrace({ spans }: BufferedTrace): boolean {
  return spans.length > 0;
}
