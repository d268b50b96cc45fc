/** Groups spans by trace, joins consumers to their requests, and names the groups. */
import { addTo } from '../base/structures/collections';
import { countText } from '../base/wording/count';
import { SLICE, inRanges } from '../base/job';
import { readAllFacts } from './facts/join-facts';
import { linkTraces } from './linked-traces';
import type { LinkedTraces } from './linked-traces';
import { withoutParentCycles } from './parent-cycles';
import { createPeerNames } from './peer-names';
import type { PeerNames } from './peer-names';
import type { Span, SpanIds } from './span';
import { compareTexts, isBetterRoot } from './span-order';
import { SPAN_LIMITS } from '../trace/span-report/limits';

export interface TraceGroups {
  /** The spans of each request, followed by those of its consumers. Largest first, then by start time. */
  readonly groups: readonly (readonly Span[])[];
  /** The spans of each trace, in the order of the file. */
  readonly traces: ReadonlyMap<string, readonly Span[]>;
  /** Number of duplicate spans that were dropped. */
  readonly repeated: number;
  readonly linkHoleOf: LinkedTraces['holeOf'];
}

/** `names` has what the earlier spans of the recording have shown, and learns from these. */
export function* groupTraces(
  recorded: readonly Span[],
  names: PeerNames = createPeerNames(),
): Generator<void, TraceGroups> {
  const ids = yield* indexSpanIds(recorded);
  const spans = yield* withoutParentCycles(recorded, (span) => parentIndex(recorded[span]!, ids));
  yield* readAllFacts(spans, ids);
  const traces = new Map<string, Span[]>();
  /** The identities of the spans that share their ids, by the index of the first one. */
  const identities = new Map<number, Set<string>>();
  const linked: Span[] = [];
  let repeated = 0;
  // Some exporters write a span at its start, and again at its end.
  const hasEndedCopy = (span: Span, first: number): boolean => {
    for (let n = first; n >= 0; n = ids.next(n))
      if (spans[n]!.end !== undefined && spans[n]!.kind === span.kind) return true;
    return false;
  };
  const isRepeated = (span: Span, n: number): boolean => {
    const first = ids.isFirst(n) ? n : ids.first(span.trace, span.id);
    if (span.end === undefined && hasEndedCopy(span, first)) return true;
    if (first === n) return false;
    let keys = identities.get(first);
    if (keys === undefined) identities.set(first, (keys = new Set([identityOf(spans[first]!)])));
    return keys.size === keys.add(identityOf(span)).size;
  };
  yield* inRanges(spans.length, (from, to) => {
    for (let n = from; n < to; n++) {
      const span = spans[n]!;
      if (isRepeated(span, n)) {
        repeated++;
        continue;
      }
      addTo(traces, span.trace, span);
      if (span.links.length > 0) linked.push(span);
    }
  });
  yield* namePeers([...traces.values()], names);
  const { consumersOf, joined, shownSpans, holeOf } = linkTraces(linked, (id) => traces.get(id));
  const groups = [...traces]
    .filter(([id]) => !joined.has(id))
    .map(([id, own]) => {
      const consumers = consumersOf.get(id)?.map((consumer) => traces.get(consumer)!);
      const start = own.reduce((earliest, span) => Math.min(earliest, span.start ?? Infinity), Infinity);
      return {
        spans: consumers === undefined ? own : ([] as Span[]).concat(...shownSpans([own, ...consumers])),
        start,
      };
    })
    .sort(
      (a, b) =>
        b.spans.length - a.spans.length || a.start - b.start || compareTexts(a.spans[0]!.trace, b.spans[0]!.trace),
    );
  return { groups: groups.map((group) => group.spans), traces, repeated, linkHoleOf: holeOf };
}

function* namePeers(traces: readonly (readonly Span[])[], names: PeerNames): Generator<void, void> {
  for (const step of [names.learn, names.apply]) {
    let work = 0;
    for (const spans of traces) {
      step(spans);
      if ((work += spans.length) < SLICE) continue;
      work = 0;
      yield;
    }
  }
}

/** A server span can have the id of its client span as both its id and its parent, which is no cycle. */
function parentIndex({ trace, id, parent }: Span, ids: SpanIds): number {
  const first = parent === undefined ? -1 : ids.first(trace, parent);
  return parent === id && ids.next(first) >= 0 ? -1 : first;
}

/** Builds a hash table with linear probing. A `Map` of this size would block for 100 ms whenever it grows. */
export function* indexSpanIds(spans: readonly Span[]): Generator<void, SpanIds> {
  // The size is a power of two, and at least twice the number of spans.
  const mask = -1 >>> Math.clz32(2 * spans.length + 1);
  const slots = new Int32Array(mask + 1).fill(-1);
  const next = new Int32Array(spans.length);
  /** Comparing these first saves reading the span of another slot, which is rarely in the processor's cache. */
  const hashes = new Int32Array(spans.length);
  let [lastTrace, traceHash] = ['', 0];
  const hashOfIds = (trace: string, id: string): number => {
    if (trace !== lastTrace) traceHash = hashOf((lastTrace = trace), 0);
    return hashOf(id, traceHash);
  };
  const slotOf = (trace: string, id: string, hash = hashOfIds(trace, id)): number => {
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const index = slots[slot]!;
      if (index < 0 || (hashes[index] === hash && spans[index]!.id === id && spans[index]!.trace === trace))
        return slot;
    }
  };
  for (let i = spans.length - 1; i >= 0; i--) {
    const { trace, id } = spans[i]!;
    const slot = slotOf(trace, id, (hashes[i] = hashOfIds(trace, id)));
    next[i] = slots[slot]!;
    slots[slot] = i;
    if (i % SLICE === SLICE - 1) yield;
  }
  let isTruncated = false;
  const position = new Int32Array(spans.length);
  for (let i = 0; i < spans.length; i++) {
    if (next[i]! < 0) continue;
    position[next[i]!] = position[i]! + 1;
    // This bounds the search for a parent if a faulty tracer gives one id to many spans.
    if (position[i]! + 1 < SPAN_LIMITS.sameId) continue;
    next[i] = -1;
    isTruncated = true;
  }
  return {
    first: (trace, id) => slots[slotOf(trace, id)]!,
    next: (index) => next[index]!,
    isFirst: (index) => position[index] === 0,
    isTruncated,
  };
}

/** FNV-1a, with the high bits mixed into the low ones. */
function hashOf(text: string, seed: number): number {
  let hash = seed;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash ^ (hash >>> 15);
}

/** Returns a key that is equal for two copies of a span. */
export function identityOf({ kind, name, start, end, process }: Span): string {
  return JSON.stringify([kind, name, start, end, process.service]);
}

/** Names a group by its root span: “web GET /orders (12 spans)”. */
export function traceGroupName(spans: readonly Span[]): string {
  const root = rootOf(spans);
  return root === undefined
    ? 'empty'
    : `${root.process.service} ${root.name} (${countText(spans.length, 'span')})`.trim();
}

/** The spans of a request precede those of its consumers. A consumer's poll can start before the request, and is no root. */
export function rootOf(spans: readonly Span[]): Span | undefined {
  const first = earliest(spans, ({ parent }) => parent === undefined);
  if (first === undefined) return earliestWithoutParent(spans);
  const request = spans[0]!.trace;
  if (first.trace === request || !linksToOtherTrace(spans, first.trace)) return first;
  return earliest(spans, ({ trace, parent }) => parent === undefined && trace === request) ?? first;
}

function linksToOtherTrace(spans: readonly Span[], own: string): boolean {
  return spans.some(({ trace, links }) => trace === own && links.some((link) => link.trace !== own));
}

/** Fallback for a trace whose root span has not arrived yet. */
function earliestWithoutParent(spans: readonly Span[]): Span | undefined {
  const ids = new Set(spans.map(({ id }) => id));
  return earliest(spans, ({ parent }) => !ids.has(parent!)) ?? spans[0];
}

function earliest(spans: readonly Span[], isCandidate: (span: Span) => boolean): Span | undefined {
  let best: Span | undefined;
  for (const span of spans) if (isCandidate(span) && (best === undefined || isBetterRoot(span, best))) best = span;
  return best;
}
