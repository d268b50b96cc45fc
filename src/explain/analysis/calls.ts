/** Groups the calls of a trace, and finds the retries and the repeated calls among them. */
import { addTo } from '../../base/collections';
import { createHeap } from '../../base/heap';
import { SPAN_FLAG, SPAN_ROLE } from '../result/explanation';
import { addressOf, textOf } from '../../formats/spans/attributes';
import { sortSpans } from './sort-spans';
import { SLICE, inRanges } from '../../base/job';
import { TOLERANCE_NS, nameKey } from './span-graph';
import type { SpanGraph } from './span-graph';
import { pathOf, urlPath } from '../../formats/spans/span-name';

export interface Calls {
  /** The attempts of each retried call, in order. */
  readonly retries: readonly (readonly number[])[];
  /** For each span, the index of the retry of which it is an attempt, or -1. */
  readonly retryOf: Int32Array;
  readonly repeated: readonly RepeatedCalls[];
}

interface RepeatedCalls {
  /** The calls in order of their start. A retried call is represented by its first attempt. */
  readonly spans: readonly number[];
  readonly coveredNs: number;
  readonly atOnce: number;
}

/** The count and the duration are those of Sentry's detector for N+1 queries. The share keeps fast local runs. */
const MIN_REPEATED = 5;
const MIN_COVERED_NS = 50e6;
const MIN_COVERED_SHARE = 0.2;

export function* callsOf(graph: SpanGraph): Generator<void, Calls> {
  const { root, start, end, flags } = graph;
  const retries: (readonly number[])[] = [];
  const retryOf = new Int32Array(start.length).fill(-1);
  const repeated: RepeatedCalls[] = [];
  const minCoveredNs = Math.min(MIN_COVERED_NS, (end[root]! - start[root]!) * MIN_COVERED_SHARE);
  let work = 0;
  for (const group of yield* alikeCalls(graph)) {
    if ((work += group.length) > SLICE) {
      work = 0;
      yield;
    }
    const hasFailure = group.some((call) => (flags[call]! & SPAN_FLAG.failed) !== 0);
    if (!hasFailure && group.length < MIN_REPEATED) continue;
    const calls = yield* sortSpans(group, (call) => start[call]!);
    for (const attempts of hasFailure ? yield* retriesAmong(graph, calls) : []) {
      for (const attempt of attempts) retryOf[attempt] = retries.length;
      retries.push(attempts);
    }
    const spans = hasFailure ? calls.filter((call) => (retries[retryOf[call]!]?.[0] ?? call) === call) : calls;
    if (spans.length < MIN_REPEATED) continue;
    const coveredNs = coveredTime(graph, calls);
    if (coveredNs === 0 || coveredNs < minCoveredNs) continue;
    const atOnce = yield* maxConcurrency(graph, calls);
    if (2 * atOnce <= spans.length) repeated.push({ spans, coveredNs, atOnce });
  }
  return { retries, retryOf, repeated };
}

/** Returns whether a span has ended without failing. */
export function hasSucceeded({ flags }: SpanGraph, span: number): boolean {
  return (flags[span]! & (SPAN_FLAG.failed | SPAN_FLAG.noEnd)) === 0;
}

/** Groups the timed calls by service, name and nearest enclosing server, consumer or call span. */
function* alikeCalls(graph: SpanGraph): Generator<void, number[][]> {
  const { spans, root, order, parent, role, flags } = graph;
  /** The scope that each span gives to its children. The spans without one share the scope of their trace. */
  const innerScope = new Int32Array(order.length);
  const byScope = new Map<number, number[]>();
  const addSpan = (i: number): void => {
    const scope = parent[i]! >= 0 ? innerScope[parent[i]!]! : spans[i]!.trace === spans[root]!.trace ? -1 : -2 - i;
    const isCall = (flags[i]! & SPAN_FLAG.call) !== 0;
    innerScope[i] = isCall || role[i] === SPAN_ROLE.server || role[i] === SPAN_ROLE.consumer ? i : scope;
    if (isCall && (flags[i]! & SPAN_FLAG.noStart) === 0) addTo(byScope, scope, i);
  };
  yield* inRanges(order.length, (from, to) => {
    for (let n = from; n < to; n++) addSpan(order[n]!);
  });
  const groups: number[][] = [];
  let count = 0;
  for (const calls of byScope.values()) {
    if (calls.length < 2) continue;
    const byName = new Map<number, number[]>();
    for (const call of calls) {
      if (++count % SLICE === 0) yield;
      addTo(byName, nameKey(graph, call), call);
    }
    for (const group of byName.values()) if (group.length > 1) groups.push(group);
  }
  return groups;
}

/** Returns the retries among alike calls, which are in order of their start. */
function* retriesAmong(graph: SpanGraph, calls: readonly number[]): Generator<void, (readonly number[])[]> {
  const byUrl = new Map<string, number[]>();
  for (const [n, call] of calls.entries()) {
    if (n % SLICE === SLICE - 1) yield;
    const url = textOf(graph.spans[call]!.attributes, 'url.full');
    if (url !== undefined && urlPath(url) !== undefined) addTo(byUrl, url, call);
  }
  if (byUrl.size > 0) return [...byUrl.values()].flatMap((same) => (same.length < 2 ? [] : chainsOf(graph, same)));
  // Without a URL, a call that follows a failure may have other arguments. Only an unbroken chain to one
  // target counts.
  const targetOf = (call: number): string =>
    `${addressOf(graph.spans[call]!)} ${pathOf(graph.spans[call]!.attributes)}`;
  const isRetryOf = (call: number, previous: number): boolean =>
    canBeRetried(graph, previous) && startsAfter(graph, call, previous) && targetOf(call) === targetOf(previous);
  return calls.every((call, n) => n === 0 || isRetryOf(call, calls[n - 1]!)) ? [calls] : [];
}

/** Links each call to the failed call that ended first and has no successor yet. Returns the chains of two or more. */
function chainsOf(graph: SpanGraph, calls: readonly number[]): number[][] {
  if (!calls.some((call) => canBeRetried(graph, call))) return [];
  const chains: number[][] = [];
  const open = createHeap();
  for (const call of calls) {
    let chain = open.size > 0 ? open.pop() : -1;
    if (chain >= 0 && !startsAfter(graph, call, chains[chain]!.at(-1)!)) {
      open.push(graph.end[chains[chain]!.at(-1)!]!, 0, chain);
      chain = -1;
    }
    if (chain < 0) chain = chains.push([]) - 1;
    chains[chain]!.push(call);
    if (canBeRetried(graph, call)) open.push(graph.end[call]!, 0, chain);
  }
  return chains.filter((chain) => chain.length > 1);
}

function canBeRetried({ flags }: SpanGraph, call: number): boolean {
  return (flags[call]! & (SPAN_FLAG.failed | SPAN_FLAG.noEnd)) === SPAN_FLAG.failed;
}

function startsAfter({ start, end }: SpanGraph, call: number, previous: number): boolean {
  return start[call]! >= end[previous]! - TOLERANCE_NS;
}

/** Returns the length of the union of the calls, which are in order of their start. */
function coveredTime({ start, end }: SpanGraph, calls: readonly number[]): number {
  let covered = 0;
  let until = -Infinity;
  for (const call of calls) {
    covered += Math.max(0, end[call]! - Math.max(until, start[call]!));
    until = Math.max(until, end[call]!);
  }
  return covered;
}

/** Returns the maximum number of calls that overlap by the tolerance or more. They are in order of their start. */
function* maxConcurrency({ start, end }: SpanGraph, calls: readonly number[]): Generator<void, number> {
  const long = calls.filter((call) => end[call]! - start[call]! >= TOLERANCE_NS);
  const byEnd = yield* sortSpans([...long], (call) => end[call]!);
  let max = 1;
  for (let started = 0, ended = 0; started < long.length; started++) {
    while (end[byEnd[ended]!]! - start[long[started]!]! < TOLERANCE_NS) ended++;
    max = Math.max(max, started + 1 - ended);
  }
  return max;
}
