/** The spans of a trace as a forest in columns, with corrected times, normalized names and flags. */
import { SPAN_FLAG, SPAN_ROLE } from '../result/explanation';
import type { LinkedSpans } from '../../formats/spans/link-spans';
import type { Process, Span } from '../../formats/spans/span';
import { rootOf } from '../../formats/spans/trace-groups';
import { SLICE, inRanges } from '../../base/job';
import { hasFailed } from '../../formats/spans/span-error';
import { httpName, normalizeQuery, queryOf } from '../../formats/spans/span-name';

export interface SpanGraph {
  readonly spans: readonly Span[];
  readonly root: number;
  /** The parent of each span, or -1. The links have no cycles. */
  readonly parent: Int32Array;
  /** All spans, each after its parent. */
  readonly order: Int32Array;
  /** The children of span `i` are `children[firstChild[i]]` to `children[firstChild[i + 1] - 1]`. */
  readonly firstChild: Int32Array;
  readonly children: Int32Array;
  /** The first server child of each client span, or -1. */
  readonly server: Int32Array;
  /** Nanoseconds, corrected for clock skew. `end` is never before `start`. */
  readonly start: Float64Array;
  readonly end: Float64Array;
  readonly role: Uint8Array;
  readonly flags: Uint8Array;
  readonly texts: readonly string[];
  readonly service: Uint32Array;
  readonly name: Uint32Array;
}

/** The tolerance of all time comparisons. The JavaScript SDK records start times in whole milliseconds. */
export const TOLERANCE_NS = 1e6;

/** Builds the graph of at least one span. */
export function* spanGraphOf(linked: LinkedSpans): Generator<void, SpanGraph> {
  const { spans } = linked;
  const root = spans.indexOf(rootOf(spans)!);
  const parent = parentsOf(linked, root);
  yield;
  const tree = treeOf(parent);
  yield;
  const columns = yield* columnsOf(linked, parent, tree);
  const graph = { spans, root, parent, ...tree, ...columns };
  yield;
  if (graph.flags.some((flags) => (flags & (SPAN_FLAG.noStart | SPAN_FLAG.noEnd)) !== 0)) estimateMissingTimes(graph);
  return graph;
}

/** Returns a number that is equal for spans with the same service and name. */
export function nameKey({ service, name, texts }: SpanGraph, span: number): number {
  return service[span]! * texts.length + name[span]!;
}

function parentsOf({ spans, pairs }: LinkedSpans, root: number): Int32Array {
  const parent = pairs.parents.slice();
  // In Zipkin's format, a server span has the id and the parent of its client span.
  pairs.servers.forEach((servers, client) => {
    for (let n = 0; n < servers.length; n++) parent[servers[n]!] = client;
  });
  for (const [consumer, [producer = -1]] of pairs.producers)
    if (spans[producer]?.id === spans[consumer]!.id) parent[consumer] = producer;
  parent[root] = -1;
  // A walk that reaches a span with its own mark has closed a cycle.
  const marks = new Int32Array(parent.length).fill(-1);
  for (let i = 0; i < parent.length; i++) {
    let at = i;
    for (; at >= 0 && marks[at]! < 0; at = parent[at]!) marks[at] = i;
    if (at >= 0 && marks[at] === i) parent[at] = -1;
  }
  return parent;
}

function treeOf(parent: Int32Array): Pick<SpanGraph, 'order' | 'firstChild' | 'children'> {
  const { length } = parent;
  const firstChild = new Int32Array(length + 1);
  for (let i = 0; i < length; i++) if (parent[i]! >= 0) firstChild[parent[i]! + 1]!++;
  for (let i = 0; i < length; i++) firstChild[i + 1]! += firstChild[i]!;
  const next = firstChild.slice();
  const children = new Int32Array(length);
  const order = new Int32Array(length);
  let count = 0;
  for (let i = 0; i < length; i++) {
    if (parent[i]! >= 0) children[next[parent[i]!]!++] = i;
    else order[count++] = i;
  }
  for (let n = 0; n < count; n++)
    for (let at = firstChild[order[n]!]!; at < firstChild[order[n]! + 1]!; at++) order[count++] = children[at]!;
  return { order, firstChild, children };
}

type Columns = Pick<SpanGraph, 'server' | 'start' | 'end' | 'role' | 'flags' | 'texts' | 'service' | 'name'>;

function* columnsOf(
  { spans, lanes, clockOffset }: LinkedSpans,
  parent: Int32Array,
  { firstChild, children }: Pick<SpanGraph, 'firstChild' | 'children'>,
): Generator<void, Columns> {
  const { length } = spans;
  const server = new Int32Array(length).fill(-1);
  const start = new Float64Array(length);
  const end = new Float64Array(length);
  const role = new Uint8Array(length);
  const flags = new Uint8Array(length);
  const service = new Uint32Array(length);
  const name = new Uint32Array(length);
  const hasQuery = new Uint8Array(length);
  const texts: string[] = [];
  const textIds = new Map<string, number>();
  const queryIds = new Map<string, number>();
  let previous: Process | undefined;
  const offsets = lanes.lanes.map((_, lane) => clockOffset(lane));
  const intern = (text: string): number => {
    let id = textIds.get(text);
    if (id === undefined) textIds.set(text, (id = texts.push(text) - 1));
    return id;
  };

  const readSpan = (i: number): void => {
    const span = spans[i]!;
    const offset = offsets[lanes.of[i]!]!;
    start[i] = (span.start ?? NaN) - offset;
    end[i] = Math.max(span.start ?? -Infinity, span.end ?? NaN) - offset;
    role[i] = SPAN_ROLE[span.kind];
    flags[i] =
      (hasFailed(span) ? SPAN_FLAG.failed : 0) |
      (span.follows === true ? SPAN_FLAG.follows : 0) |
      (span.start === undefined ? SPAN_FLAG.noStart : 0) |
      (span.end === undefined ? SPAN_FLAG.noEnd : 0);
    service[i] = span.process === previous ? service[i - 1]! : intern(span.process.service);
    previous = span.process;
    const query = queryOf(span.attributes);
    if (query !== undefined) {
      let id = queryIds.get(query);
      if (id === undefined) queryIds.set(query, (id = intern(normalizeQuery(query))));
      name[i] = id;
      hasQuery[i] = 1;
    } else if (span.kind !== 'client') name[i] = intern(httpName(span) ?? span.name);
  };
  const isCallLike = (i: number): boolean => role[i] === SPAN_ROLE.client || hasQuery[i] === 1;
  const readCall = (i: number): void => {
    const outer = parent[i]!;
    if (outer < 0 || service[outer] !== service[i] || !isCallLike(outer)) flags[i]! |= SPAN_FLAG.call;
    if (role[i] !== SPAN_ROLE.client) return;
    for (let at = firstChild[i]!; at < firstChild[i + 1]! && server[i]! < 0; at++)
      if (role[children[at]!] === SPAN_ROLE.server) server[i] = children[at]!;
    if (server[i]! >= 0) flags[i]! |= SPAN_FLAG.hasServer;
    if (hasQuery[i] === 0)
      name[i] = server[i]! >= 0 ? name[server[i]!]! : intern(httpName(spans[i]!) ?? spans[i]!.name);
  };
  yield* inRanges(
    length,
    (from, to) => {
      for (let i = from; i < to; i++) readSpan(i);
    },
    SLICE / 4,
  );
  yield* inRanges(length, (from, to) => {
    for (let i = from; i < to; i++) if (isCallLike(i)) readCall(i);
  });
  return { server, start, end, role, flags, texts, service, name };
}

/** Extends a span without a start or an end to the times of its descendants. A span without any takes its parent's. */
function estimateMissingTimes({ order, parent, start, end, flags }: SpanGraph): void {
  const earliest = new Float64Array(order.length).fill(Infinity);
  const latest = new Float64Array(order.length).fill(-Infinity);
  for (let n = order.length - 1; n >= 0; n--) {
    const i = order[n]!;
    if ((flags[i]! & SPAN_FLAG.noStart) !== 0)
      start[i] = Math.min(earliest[i]!, Number.isNaN(end[i]) ? Infinity : end[i]!);
    if (start[i] === Infinity) continue;
    end[i] = Math.max(start[i]!, (flags[i]! & SPAN_FLAG.noEnd) === 0 ? end[i]! : latest[i]!);
    const up = parent[i]!;
    if (up < 0) continue;
    earliest[up] = Math.min(earliest[up]!, start[i]!);
    latest[up] = Math.max(latest[up]!, end[i]!);
  }
  const first = start.reduce((min, time) => Math.min(min, time), Infinity);
  for (const i of order)
    if (start[i] === Infinity) start[i] = end[i] = parent[i]! >= 0 ? start[parent[i]!]! : first < Infinity ? first : 0;
}
