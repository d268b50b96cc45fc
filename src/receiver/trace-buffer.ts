/**
 * A bounded buffer of received traces. When it is full, it trims a very large trace, or else evicts traces. They are
 * evicted whole, because a partial trace would show responses as missing.
 */
import { createResendFilter } from '../spans/resent-logs';
import type { Log, Span } from '../spans/span';
import { hasFailed } from '../spans/span-error';
import { identityOf } from '../spans/trace-groups';
import type { Records } from './records';

export interface BufferedTrace {
  /** Empty for log records that belong to no trace. */
  readonly id: string;
  readonly spans: readonly Span[];
  /** The spans that have links. */
  readonly linking: readonly Span[];
  readonly logs: readonly Log[];
  readonly bytes: number;
  /** Increases with each change of its records, and with its eviction. */
  readonly revision: number;
  /** Number of its records that did not fit, were trimmed, or were evicted before the others arrived. */
  readonly rejected: number;
  /** The arrival of its first record, in milliseconds since 1970. */
  readonly arrivedMs: number;
}
export interface TraceBuffer {
  /** Stores the records that are new, and returns how many did not fit, including the `excess` of the request. */
  add(records: Records & { readonly excess?: number }, bytes: number, chooseEviction: ChooseEviction): number;
  /** The traces, least recently updated first. */
  readonly traces: Iterable<BufferedTrace>;
  get(id: string): BufferedTrace | undefined;
  readonly spans: number;
  readonly logs: number;
  /** Number of traces, spans and log records evicted so far. */
  readonly evicted: { readonly traces: number; readonly spans: number; readonly logs: number };
  /** Number of records that did not fit, or were trimmed. */
  readonly rejected: number;
  /** The latest time of a span that was evicted or rejected, or -Infinity. */
  readonly droppedUntilNs: number;
}

export interface Eviction {
  readonly traces: readonly BufferedTrace[];
  /** False if no answer about other requests can depend on these traces. */
  readonly leavesGap: boolean;
}

/** Returns the traces to evict next, if there are others than `spared`. */
export type ChooseEviction = (spared: BufferedTrace) => Eviction | undefined;

export interface TraceBufferLimits {
  /** Maximum number of spans and log records combined. */
  readonly records: number;
  readonly bytes: number;
}
export const LIMITS: TraceBufferLimits = { records: 200_000, bytes: 256 * 1024 * 1024 };
/** The minimum size that an event or a link of a span counts for. An empty one takes two bytes in a request. */
const MIN_ITEM_BYTES = 128;
/** At least this many evicted traces are recognized if more of their spans arrive. */
const MAX_REMEMBERED = 50_000;
/** A full buffer trims a trace that exceeds this share of it, and has at least this many records. */
const MAX_TRACE_SHARE = 1 / 10;
const MIN_TRIMMED_RECORDS = 100;

interface Trace extends BufferedTrace {
  readonly key: string;
  spans: Span[];
  linking: Span[];
  logs: Log[];
  /** The last span with each id. An exporter resends spans if its request times out. */
  byId: Map<string, Span>;
  bytes: number;
  revision: number;
  rejected: number;
}

export function createTraceBuffer(limits: TraceBufferLimits = LIMITS): TraceBuffer {
  const traces = new Map<string, Trace>();
  const oversized = new Set<Trace>();
  const resends = createResendFilter();
  let spans = 0;
  let logs = 0;
  let bytes = 0;
  let requests = 0;
  let requestMs = 0;
  let allRejected = 0;
  let droppedUntilNs = -Infinity;
  const evicted = { traces: 0, spans: 0, logs: 0 };
  /** The number of lost records of the traces that have left the buffer, in two generations. */
  let [lost, earlierLost] = [new Map<string, number>(), new Map<string, number>()];

  const noteDropped = ({ start = -Infinity, end = start }: Span): void => {
    droppedUntilNs = Math.max(droppedUntilNs, end);
  };

  const remove = (trace: Trace): void => {
    traces.delete(trace.key);
    oversized.delete(trace);
    trace.revision++;
    if (trace.id !== '') lost.set(trace.key, recordsOf(trace) + trace.rejected);
    if (lost.size >= MAX_REMEMBERED) [lost, earlierLost] = [new Map(), lost];
  };

  const evict = (trace: Trace, leavesGap: boolean): void => {
    remove(trace);
    if (leavesGap) for (const span of trace.spans) noteDropped(span);
    for (const log of trace.logs) resends.forget(log);
    if (trace.spans.length > 0) evicted.traces++;
    spans -= trace.spans.length;
    logs -= trace.logs.length;
    bytes -= trace.bytes;
    evicted.spans += trace.spans.length;
    evicted.logs += trace.logs.length;
  };

  const isOversized = (trace: Trace): boolean =>
    recordsOf(trace) >= MIN_TRIMMED_RECORDS && shareOf(trace, limits) > MAX_TRACE_SHARE;

  /** Drops the older half of a trace. */
  const trim = (trace: Trace): void => {
    const before = recordsOf(trace);
    const keptSpans = spansAfterTrim(trace.spans);
    const droppedLogs = trace.logs.length >> 1;
    for (const span of trace.spans) if (!keptSpans.has(span)) noteDropped(span);
    spans -= trace.spans.length - keptSpans.size;
    logs -= droppedLogs;
    trace.spans = trace.spans.filter((span) => keptSpans.has(span));
    trace.linking = trace.linking.filter((span) => keptSpans.has(span));
    trace.byId = new Map(trace.spans.map((span) => [span.id, span]));
    for (const log of trace.logs.slice(0, droppedLogs)) resends.forget(log);
    trace.logs = trace.logs.slice(droppedLogs);
    const dropped = before - recordsOf(trace);
    const freedBytes = (trace.bytes * dropped) / before;
    trace.bytes -= freedBytes;
    bytes -= freedBytes;
    trace.rejected += dropped;
    allRejected += dropped;
    trace.revision++;
    if (!isOversized(trace)) oversized.delete(trace);
  };

  /** Returns false if there is nothing to drop. */
  const makeRoom = (spared: Trace, chooseEviction: ChooseEviction): boolean => {
    const [large] = oversized;
    if (large !== undefined) trim(large);
    const eviction = large === undefined ? chooseEviction(spared) : undefined;
    for (const trace of eviction?.traces ?? []) evict(trace as Trace, eviction!.leavesGap);
    return (large ?? eviction) !== undefined;
  };

  /** Makes room for one more record. Returns its trace, or undefined if it cannot fit. */
  const reserve = (key: string, id: string, size: number, chooseEviction: ChooseEviction): Trace | undefined => {
    const trace = traces.get(key) ?? {
      key,
      id,
      spans: [],
      linking: [],
      logs: [],
      byId: new Map(),
      bytes: 0,
      revision: 0,
      rejected: lost.get(key) ?? earlierLost.get(key) ?? 0,
      arrivedMs: requestMs,
    };
    // Reinsert the trace to mark it as the most recent.
    traces.delete(key);
    traces.set(key, trace);
    while (spans + logs >= limits.records || bytes + size > limits.bytes) {
      if (size <= limits.bytes && makeRoom(trace, chooseEviction)) continue;
      trace.rejected++;
      if (recordsOf(trace) === 0) remove(trace);
      return undefined;
    }
    trace.bytes += size;
    trace.revision++;
    bytes += size;
    if (isOversized(trace)) oversized.add(trace);
    return trace;
  };

  return {
    get spans() {
      return spans;
    },
    get logs() {
      return logs;
    },
    evicted,
    get rejected() {
      return allRejected;
    },
    get droppedUntilNs() {
      return droppedUntilNs;
    },
    get traces() {
      return traces.values();
    },
    get: (id) => traces.get(id),
    add(records, size, chooseEviction) {
      requestMs = Date.now();
      const bytesPerRecord = size / Math.max(1, records.spans.length + records.logs.length);
      let rejected = records.excess ?? 0;
      // The excess was not decoded, so the other spans of its request stand for its time.
      if (rejected > 0) for (const span of records.spans) noteDropped(span);
      for (const span of records.spans) {
        const earlier = traces.get(span.trace)?.byId.get(span.id);
        if (earlier !== undefined && identityOf(earlier) === identityOf(span)) continue;
        const spanBytes = Math.max(bytesPerRecord, (span.notes.length + span.links.length) * MIN_ITEM_BYTES);
        const trace = reserve(span.trace, span.trace, spanBytes, chooseEviction);
        trace?.spans.push(span);
        if (span.links.length > 0) trace?.linking.push(span);
        trace?.byId.set(span.id, span);
        if (trace !== undefined) spans++;
        else {
          rejected++;
          noteDropped(span);
        }
      }
      requests++;
      // Log records without a trace are grouped by request, and evicted together.
      for (const log of records.logs) {
        if (!resends.isNew(log)) continue;
        const trace = reserve(log.trace ?? `request ${requests}`, log.trace ?? '', bytesPerRecord, chooseEviction);
        trace?.logs.push(log);
        if (trace !== undefined) logs++;
        else {
          rejected++;
          resends.forget(log);
        }
      }
      allRejected += rejected;
      return rejected;
    },
  };
}

/** Returns the share of the buffer that a trace takes, by the limit that it is closer to. */
export function shareOf(trace: BufferedTrace, limits: TraceBufferLimits): number {
  return Math.max(recordsOf(trace) / limits.records, trace.bytes / limits.bytes);
}

function recordsOf({ spans, logs }: BufferedTrace): number {
  return spans.length + logs.length;
}

/** Returns the newer half of the spans, and some of the older roots and failures. */
function spansAfterTrim(spans: readonly Span[]): Set<Span> {
  const half = spans.length >> 1;
  const notable = spans.slice(0, half).filter((span) => span.parent === undefined || hasFailed(span));
  return new Set([...notable.slice(0, half >> 1), ...spans.slice(half)]);
}
