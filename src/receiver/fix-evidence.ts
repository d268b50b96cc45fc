/**
 * Collects when and in which processes the operation of each problem has failed and succeeded, including in dropped
 * traces. The host compares these times with the edits.
 */
import { addTo } from '../base/structures/collections';
import { lacksProblem, requestKeyOf } from '../span-analysis/lists/problem-groups';
import type { ProblemGroup, Tally } from '../span-analysis/lists/problem-groups';
import type { ProblemSite } from '../span-analysis/lists/problem-sites';
import { processIdOf, processKeyOf } from '../spans/request-identity';
import { startMsOf } from '../spans/span';
import type { Process, Span } from '../spans/span';
import { textHash } from '../trace/span-report/event-keys';
import type { TraceProblem, TraceSummary } from '../trace/span-report/explanation';
import { operationSuccessIn } from './operation-runs';
import type { FailedOperation, OperationSuccess } from './operation-runs';
import type { FailedMessage, FixEvidence, ReceivedTrace, RepeatedRequest } from './receiving';
import type { BufferedTrace } from './trace-buffer';

interface Entry {
  readonly summary: ReceivedTrace;
  readonly spans: readonly Span[];
  readonly members: readonly Pick<BufferedTrace, 'arrivedMs'>[];
}

export interface EvidenceCollector {
  /** Remembers the first activity of each process, which is the latest time at which it can have started. */
  noteProcesses(spans: readonly Span[]): void;
  /** Returns a function that remembers the successes of a trace that the buffer drops. */
  beforeDrop(groups: readonly ProblemGroup[]): (entry: Entry) => void;
  /** Returns a function that gives the evidence about a site. */
  among(entries: readonly Entry[]): (group: ProblemGroup, site: ProblemSite) => FixEvidence | undefined;
}

/** The occurrences of a site that have the same request and the same operation. */
interface FailedRequest {
  readonly key: string;
  readonly last: ReceivedTrace;
  readonly operation: FailedOperation;
  /** Equal for the operations for which `operationSuccessIn` has the same results. */
  readonly successKey: string;
}

type Successes = Pick<RepeatedRequest, 'firstSuccessMs' | 'lastProofMs' | 'processes'>;

/** The SDKs export log records after at most 5 s by default. */
export const LOG_WAIT_MS = 6_000;
const NO_SUCCESSES: Successes = { firstSuccessMs: Infinity, lastProofMs: -Infinity, processes: [] };
const CATEGORIES = [undefined, 'error', 'loop', 'slow', 'other'] as const;
const MAX_REMEMBERED = 100_000;

const failedRequests = new WeakMap<TraceSummary, FailedRequest>();

export function createEvidenceCollector(): EvidenceCollector {
  const notedProcesses = new WeakSet<Process>();
  const firstActivity = new Map<string, { readonly ms: number; readonly hasId: boolean }>();
  /** By the key of a failed request. */
  const droppedSuccesses = new Map<string, Successes>();
  /** The first dropped success of every request, by its hash, because its problem may occur only later. */
  const firstDropped = new Map<number, number>();
  /** The first dropped success for which that map had no room. */
  let forgottenMs = Infinity;
  const knownSuccesses = new WeakMap<readonly Span[], Map<string, OperationSuccess | undefined>>();

  function withSuccessOf(entry: Entry, group: ProblemGroup, request: FailedRequest, known: Successes): Successes {
    const { summary, spans } = entry;
    if (summary.lacksSuccess === true || !lacksProblem(summary, group.keys)) return known;
    if (!knownSuccesses.has(spans)) knownSuccesses.set(spans, new Map());
    const [results, { operation, successKey: key }] = [knownSuccesses.get(spans)!, request];
    if (!results.has(key)) results.set(key, operationSuccessIn(spans, operation));
    const success = results.get(key);
    if (success === undefined) return known;
    const { process, startMs, isComplete } = success;
    return {
      firstSuccessMs: Math.min(known.firstSuccessMs, startMs),
      lastProofMs: isComplete && !summary.failed ? Math.max(known.lastProofMs, startMs) : known.lastProofMs,
      processes: known.processes.includes(process) ? known.processes : [...known.processes, process],
    };
  }

  function noteDroppedRequest(summary: TraceSummary): void {
    if (summary.failed || summary.lacksSuccess === true) return;
    const [hash, startMs] = [requestHashOf(summary, summary.problem?.category), summary.startMs ?? 0];
    if (firstDropped.size >= MAX_REMEMBERED && !firstDropped.has(hash)) forgottenMs = Math.min(forgottenMs, startMs);
    else firstDropped.set(hash, Math.min(startMs, firstDropped.get(hash) ?? Infinity));
  }

  /** A request with a problem of the same category is usually an occurrence, although its root span succeeded. */
  function firstDroppedMsOf(failed: TraceSummary): number {
    if (firstDropped.size === 0) return Infinity;
    const others = CATEGORIES.filter((each) => each !== failed.problem!.category);
    return Math.min(forgottenMs, ...others.map((each) => firstDropped.get(requestHashOf(failed, each)) ?? Infinity));
  }

  function failuresOf(occurrences: readonly Tally[]): FixEvidence['failures'] {
    const lastMs = new Map<string, number>();
    for (const { summary } of occurrences)
      for (const { process, startMs } of operationOf(summary)?.failures ?? [])
        lastMs.set(process, Math.max(startMs, lastMs.get(process) ?? 0));
    return Array.from(lastMs, ([process, ms]) => ({
      process,
      lastMs: ms,
      activeMs: firstActivity.get(process)?.ms ?? ms,
    }));
  }

  function latestStartOf(process: string): number {
    const activity = firstActivity.get(process);
    return activity?.hasId === true ? activity.ms : Infinity;
  }

  return {
    noteProcesses(spans) {
      for (const span of spans) {
        if (notedProcesses.has(span.process)) continue;
        notedProcesses.add(span.process);
        const key = processKeyOf(span.process);
        const ms = Math.min(startMsOf(span) ?? Infinity, firstActivity.get(key)?.ms ?? Infinity);
        firstActivity.set(key, { ms, hasId: processIdOf(span.process) !== undefined });
        // A failure of a forgotten process needs another edit.
        if (firstActivity.size > MAX_REMEMBERED) firstActivity.delete(firstActivity.keys().next().value!);
      }
    },
    beforeDrop(groups) {
      const byRequest = new Map<string, [ProblemGroup, FailedRequest][]>();
      for (const group of groups)
        for (const request of failedRequestsOf(group.occurrences))
          addTo(byRequest, requestKeyOf(request.last), [group, request]);
      const current = new Set([...byRequest.values()].flat().map(([, { key }]) => key));
      for (const key of droppedSuccesses.keys()) if (!current.has(key)) droppedSuccesses.delete(key);
      return (entry) => {
        noteDroppedRequest(entry.summary);
        for (const [group, request] of byRequest.get(requestKeyOf(entry.summary)) ?? []) {
          const known = droppedSuccesses.get(request.key) ?? NO_SUCCESSES;
          droppedSuccesses.set(request.key, withSuccessOf(entry, group, request, known));
        }
      };
    },
    among(entries) {
      let byLine: Map<string | undefined, Entry[]> | undefined;
      const logsDueMs = Date.now() - LOG_WAIT_MS;

      function repeatOf(group: ProblemGroup, request: FailedRequest): RepeatedRequest {
        const { last, operation, key } = request;
        byLine ??= entriesByLine(entries);
        let successes = droppedSuccesses.get(key) ?? NO_SUCCESSES;
        let awaitsLogs = false;
        for (const entry of byLine.get(last.request?.line) ?? []) {
          if (entry.summary.service !== last.service) continue;
          const next = withSuccessOf(entry, group, request, successes);
          const isRecent = operation.isLogged && entry.members.some(({ arrivedMs }) => arrivedMs > logsDueMs);
          if (isRecent) awaitsLogs ||= next !== successes;
          else successes = next;
        }
        const lastFailureMs = operation.failures.reduce((latest, { startMs }) => Math.max(latest, startMs), 0);
        const line = last.request?.line ?? last.name;
        const newestProcessMs = successes.processes.reduce((ms, each) => Math.max(ms, latestStartOf(each)), -Infinity);
        return {
          ...successes,
          line,
          lastFailureMs,
          newestProcessMs,
          firstDroppedMs: firstDroppedMsOf(last),
          awaitsLogs,
        };
      }

      return (group, { occurrences }) => {
        // Without the operation of the last failure, the time of that failure is unknown.
        const operation = operationOf(occurrences[0]!.summary);
        if (operation === undefined) return undefined;
        const requests = failedRequestsOf(occurrences);
        const repeats = requests.map((request) => repeatOf(group, request));
        return {
          operation: { service: operation.service, label: operation.label },
          firstFailureMs: occurrences.reduce((first, each) => Math.min(first, firstFailureMsOf(each)), Infinity),
          failures: failuresOf(occurrences),
          repeats: repeats.filter(({ firstSuccessMs, awaitsLogs }) => firstSuccessMs < Infinity || awaitsLogs),
          messages: failedMessagesOf(requests, repeats),
        };
      };
    },
  };
}

/** `repeats` has one item for each request. */
function failedMessagesOf(requests: readonly FailedRequest[], repeats: readonly RepeatedRequest[]): FailedMessage[] {
  const messages = new Map<string, FailedMessage>();
  for (const [n, { line, lastProofMs, lastFailureMs }] of repeats.entries()) {
    const { key } = requests[n]!.last.problem!;
    const known = messages.get(key) ?? { key, line, isRepeated: false };
    messages.set(key, lastProofMs > lastFailureMs ? { ...known, isRepeated: true } : known);
  }
  return [...messages.values()];
}

function operationOf({ failedOperation }: ReceivedTrace): FailedOperation | undefined {
  return failedOperation;
}

function firstFailureMsOf({ summary, firstMs = Infinity }: Tally): number {
  return Math.min(firstMs, ...(operationOf(summary)?.failures.map(({ startMs }) => startMs) ?? []));
}

/** `occurrences` are newest first. */
function failedRequestsOf(occurrences: readonly Tally[]): FailedRequest[] {
  const requests = new Map<string, FailedRequest>();
  for (const { summary } of occurrences) {
    const request = failedRequestOf(summary);
    if (request !== undefined && !requests.has(request.key)) requests.set(request.key, request);
  }
  return [...requests.values()];
}

function failedRequestOf(last: ReceivedTrace): FailedRequest | undefined {
  const operation = last.failedOperation;
  if (operation === undefined || failedRequests.has(last)) return failedRequests.get(last);
  const key = `${requestKeyOf(last)}\n${operation.key}\n${last.problem!.key}`;
  const request = { key, last, operation, successKey: `${operation.minRuns} ${operation.key}` };
  failedRequests.set(last, request);
  return request;
}

function entriesByLine(entries: readonly Entry[]): Map<string | undefined, Entry[]> {
  const byLine = new Map<string | undefined, Entry[]>();
  for (const entry of entries) addTo(byLine, entry.summary.request?.line, entry);
  return byLine;
}

/** A collision can only keep a problem open. */
function requestHashOf(summary: TraceSummary, category: TraceProblem['category'] | undefined): number {
  return textHash(requestKeyOf(summary), CATEGORIES.indexOf(category));
}
