/**
 * The analysis of a trace that was recorded as spans: the span table, the critical path, the time table and the
 * findings. Events lose the links between spans, so this result accompanies the trace. It is plain data.
 *
 * All times are microseconds on the time axis of the trace's events, and may have a fraction.
 */

export interface Explanation {
  readonly summary: TraceSummary;
  /** Index of the root span. */
  readonly root: number;
  /** The root's HTTP or gRPC status, if it has one. */
  readonly status: string | undefined;
  /** Number of services that recorded spans. */
  readonly services: number;
  /** Time from the root's start to the end of the last span. It exceeds the root's duration if work continues. */
  readonly extentUs: number;
  readonly spans: SpanTable;
  /** The span of each event, or -1. A message event belongs to the span on its lane, else to the other end's span. */
  readonly spanOfEvent: Int32Array;
  readonly path: CriticalPath;
  /** The critical path summed by service and name, largest first. */
  readonly time: readonly TimeRow[];
  /** Most important first. */
  readonly findings: readonly Finding[];
  readonly comparison?: TimeComparison | undefined;
}

/** One entry of a list of traces. All fields except `spans` and `late` describe the root span. */
export interface TraceSummary {
  readonly trace: string;
  readonly service: string;
  readonly name: string;
  readonly us: number;
  readonly spans: number;
  readonly failed: boolean;
  /** True if the trace has a finding of kind `late`. */
  readonly late: boolean;
}

/** The most severe problem of a trace. Only `failed` means that the request as a whole failed. */
export type TraceStatus = 'failed' | 'lost' | 'late' | 'retried' | 'errors';

/** The spans in columns. A span's index is the `work` of its `begin` event minus 1. */
export interface SpanTable {
  readonly length: number;
  /** The strings that `service` and `name` refer to. */
  readonly texts: readonly string[];
  readonly service: Uint32Array;
  /** The normalized name: a query without its literals, a method with its route, or the span's own name. */
  readonly name: Uint32Array;
  /** The node of the trace that recorded the span. */
  readonly lane: Int32Array;
  /** The node that receives the span's request or queue message, or -1. It may be an inferred lane. */
  readonly peerLane: Int32Array;
  /** Start and end. A missing time is estimated; see the flags `noStart` and `noEnd`. */
  readonly start: Float64Array;
  readonly end: Float64Array;
  /** The parent span, or -1. The links have no cycles. */
  readonly parent: Int32Array;
  /** A value of `SPAN_ROLE`. */
  readonly role: Uint8Array;
  /** A combination of `SPAN_FLAG` bits. */
  readonly flags: Uint8Array;
  /** The span's `begin` event, else the `send` of its request, else -1. */
  readonly firstEvent: Int32Array;
  /** The span's `end` event, else the arrival or loss that ends its call, else `firstEvent`. */
  readonly lastEvent: Int32Array;
}

export const SPAN_ROLE = { internal: 0, server: 1, client: 2, producer: 3, consumer: 4 } as const;

export const SPAN_FLAG = {
  /** The status is error, or the span has `error.type`. */
  failed: 1,
  /** The span failed, and no failed descendant ended before it. */
  failureOrigin: 2,
  /** A client span or a span with a query, unless it is directly inside another call of its service. */
  call: 4,
  /** A client span that has a server span as its child. */
  hasServer: 8,
  /** The server span of a `late` finding. */
  late: 16,
  /** The parent does not wait for the span. */
  follows: 32,
  noStart: 64,
  noEnd: 128,
} as const;

/** The segments of the critical path in time order. Each is time that its span spent outside its children. */
export interface CriticalPath {
  readonly length: number;
  readonly span: Int32Array;
  readonly start: Float64Array;
  readonly end: Float64Array;
}

export interface TimeRow {
  readonly service: string;
  readonly name: string;
  readonly us: number;
  /** The span that contributes the most time. */
  readonly span: number;
  /** Set if the time is that of client spans outside their server spans: the service that they call. */
  readonly transitTo?: string;
}

interface FindingBase {
  readonly service: string;
  readonly name: string;
  /** The spans in order of their start: the calls or failed spans, or for `late` the server span. */
  readonly spans: readonly number[];
  readonly us: number;
  /** The calling service, if the spans are calls or the finding is `late`. */
  readonly caller?: string | undefined;
  /** The service or inferred lane that was called, if it is known. */
  readonly callee?: string | undefined;
}

/** Spans in which a failure begins. `us` is the sum of their durations. */
export interface FailureFinding extends FindingBase {
  readonly kind: 'failure';
  readonly type: string | undefined;
  readonly message: string | undefined;
  /** True if the failure propagated to the root. */
  readonly fatal: boolean;
  /** True if the failure begins in the root span itself. */
  readonly atRoot: boolean;
}

/** A server span that succeeded `us` after its caller had failed without a response. */
interface LateFinding extends FindingBase {
  readonly kind: 'late';
  /** True if the server of another attempt also succeeded. */
  readonly twice: boolean;
}

/** The attempts of one call. `us` is the time from the first start to the last start. */
interface RetryFinding extends FindingBase {
  readonly kind: 'retry';
  /** True if the last attempt succeeded. */
  readonly ok: boolean;
  /** The error of the first attempt. */
  readonly message: string | undefined;
}

/** Many calls with the same name, mostly in sequence. `us` is the time that they cover. */
export interface RepeatedFinding extends FindingBase {
  readonly kind: 'repeated';
  /** The maximum number of concurrent calls. */
  readonly atOnce: number;
}

export type Finding = FailureFinding | LateFinding | RetryFinding | RepeatedFinding;

/** The time table of another trace, subtracted from this one's. */
export interface TimeComparison {
  readonly other: TraceSummary;
  /** The number of similar traces of which `other` is the median. Absent if the user chose `other`. */
  readonly medianOf?: number;
  /** Largest difference first. */
  readonly time: readonly ComparedTimeRow[];
}

export interface ComparedTimeRow {
  readonly service: string;
  readonly name: string;
  readonly us: number;
  readonly otherUs: number;
}
