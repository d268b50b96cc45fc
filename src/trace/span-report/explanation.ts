/**
 * The analysis of a trace that was recorded as spans: the span table, the critical path, the time table and the
 * findings. Events lose the links between spans, so this result accompanies the trace. It is plain data.
 *
 * All times are microseconds on the time axis of the trace's events, and may have a fraction.
 */
import type { RecordedFrames } from '../source-location';
import type { SpanLimit } from './limits';
import type { OverlapLine } from './overlaps';
import type { Together } from './together';
import type { SharedBatch } from '../queues/batch-text';
import type { MessageRepeat, QueueMessage } from '../queues/queue-message';
import type { Named, SpanError } from '../span-words';

export interface EventKeys {
  /** The `spanKeyOf` of each span. */
  readonly spans: Float64Array;
  /** For each event: its index in `EVENT_ROLES`, and a hash that tells the events with one span and role apart. */
  readonly roles: Uint8Array;
  readonly variants: Uint32Array;
}

export type { Named, SpanError };

export interface Explanation extends Timing {
  readonly summary: TraceSummary;
  /** Index of the root span. */
  readonly root: number;
  /** The root's HTTP or gRPC status, if it has one. */
  readonly status: string | undefined;
  /** Number of services that recorded spans. */
  readonly services: number;
  /** Number of spans that are named as a parent and are not in the trace. */
  readonly missingSpans: number;
  /** What the reader did not cover, such as the end of a truncated file. `holesOf` adds what the spans themselves show. */
  readonly holes?: readonly string[];
  /** The limits that the analysis has reached, if there are any. */
  readonly limits?: readonly SpanLimit[];
  /** The lanes whose times are shifted by a millisecond or more, and how far the clock of each is ahead. */
  readonly clockShifts?: readonly { readonly lane: number; readonly aheadUs: number }[];
  /** The names that lanes have without the rest of the recording. Stored notes and views may use them. */
  readonly formerLanes?: readonly { readonly id: string; readonly lane: number }[];
  /** The batches that the request shares with other requests, in order of their start. */
  readonly batches?: readonly SharedBatch[];
  /** The spans of those batches that belong to other requests. They are in no finding. */
  readonly foreignSpans?: readonly number[];
  /** True for a trace in the receiver, which may get more spans at any time. */
  readonly isLive?: boolean;
  readonly spans: SpanTable;
  /** The span of each event, or -1. A message event belongs to the span on its lane, else to the other end's span. */
  readonly spanOfEvent: Int32Array;
  /** Absent without events. */
  readonly keys?: EventKeys;
  /** The distinct errors of the failed spans, and each span's index in them, or -1. Both are empty without events. */
  readonly errors: readonly SpanError[];
  readonly errorOfSpan: Int32Array;
  /** The inferred lanes that have only the messages of spans with the flag `duplicate`. */
  readonly duplicateLanes: readonly number[];
  /** The messages that pass through a broker or a job queue, in order of their first span. */
  readonly messages: readonly QueueMessage[];
  /** Most important first. */
  readonly findings: readonly Finding[];
  readonly comparison?: TimeComparison | undefined;
  /** Absent until the other traces of the recording have been searched. */
  readonly overlapLines?: readonly OverlapLine[] | undefined;
  /** Set for the diagram of several requests, which has at most one finding, and no critical path. `summary` is the first's. */
  readonly together?: Together;
  /** In a shared copy: the statement of the first finding, if its author has selected it. */
  readonly statement?: string | undefined;
  /** The name that the query of `statement` has if that is not selected. */
  readonly statementLabel?: string | undefined;
  /** In a shared copy: true if the message of an error is omitted. */
  readonly omitsTexts?: boolean;
  /** Set if this explains only the subtree of `root`. */
  readonly focus?: Focus;
}

interface Focus {
  /** The explanation of the whole trace. */
  readonly whole: Explanation;
  /** 1 for each span of the subtree. */
  readonly inside: Uint8Array;
}

export interface Timing {
  readonly path: CriticalPath;
  /** The critical path summed by operation, largest first, but the slowest work before the gaps. */
  readonly time: readonly TimeRow[];
  /** The large operations that overlap the path without being on it, largest first. */
  readonly concurrent: readonly ConcurrentRow[];
  /** The spans whose own time is large, during the path or after it. */
  readonly largeSpans: readonly number[];
  /** The work that continues after the end of the path. */
  readonly after?: LaterWork | undefined;
}

interface LaterWork {
  /** Time from the root's start to the end of the work. */
  readonly untilUs: number;
  /** The sum of the rows. A wait in a queue counts from the send, which may precede the response. */
  readonly us: number;
  readonly time: readonly TimeRow[];
  readonly concurrent: readonly ConcurrentRow[];
}

/** One entry of a list of traces. */
export interface TraceSummary extends Named {
  readonly trace: string;
  readonly service: string;
  /** The root's recorded start in milliseconds since 1970. Undefined if the file has only relative times. */
  readonly startMs?: number | undefined;
  /** The length of the critical path. This is the root's duration, unless the root only starts the work. */
  readonly us: number;
  readonly spans: number;
  /** True if the root span failed. */
  readonly failed: boolean;
  /** True if the root span did not fail, but shows no success either, as with status 404. */
  readonly lacksSuccess?: boolean;
  /** True if the trace has a finding of kind `late`. */
  readonly late: boolean;
  readonly status?: TraceStatus | undefined;
  /** Set if `status` is a problem, if the trace has a recorded error, or if a list has found it slow. */
  readonly problem?: TraceProblem | undefined;
  /** Set instead of `problem` if the request has a 4xx status, and no finding points to a fault of the program. */
  readonly clientError?: TraceProblem | undefined;
  /** True if a batch with its message has failed for another request. The request then shows no fix. */
  readonly isInFailedBatch?: boolean;
  /** Set in a list of traces. */
  readonly request?: RequestIdentity | undefined;
  /** True if the trace has a finding of kind `recorded`, whatever its status. */
  readonly hasRecordedError?: boolean;
  /** True if every span has a parent. The earliest span whose parent is missing then serves as the root. */
  readonly rootMissing?: boolean;
  /** The exception that ended the analysis. Only the fields of the root span are then known. */
  readonly analysisError?: string | undefined;
}

export interface RequestIdentity {
  /** The method and the URL without its host, such as `GET /orders?page=2`, or else the name of the root span. */
  readonly line: string;
  readonly method: string | undefined;
  /** Equal for the requests of one process, as far as the spans identify it. */
  readonly process: string;
  /** True if the root is a server or consumer span. */
  readonly isServed: boolean;
}

/** The first finding of a trace, as a list needs it. The name is that of the finding's operation. */
export interface TraceProblem extends Named {
  /** Equal for the traces that have the same problem. */
  readonly key: string;
  /** Such as `pool wait`, `written twice` or the type of an error. */
  readonly kind: string;
  /** The problems of the category `other`, such as waits and double writes, depend on timing. */
  readonly category: 'error' | 'loop' | 'slow' | 'other';
  readonly service: string;
  readonly error: SpanError | undefined;
  /** For an error: the frames among which its place is. */
  readonly recorded?: RecordedFrames;
  /** Further keys of an error with a stack trace. Errors that share one are one problem, whatever their messages. */
  readonly throwKeys?: readonly string[];
  /** The ID of the span whose later success can show a fix. A problem that depends on timing has none. */
  readonly originId?: string | undefined;
  /** The keys of the problems that the trace's further findings would have. */
  readonly furtherKeys?: readonly string[];
  /** A further problem of the trace: a write or a request that may have taken effect twice. */
  readonly duplicate?: TraceProblem;
  /** Set if the problem lies in batches of several requests, so that a list counts it once. */
  readonly shared?: SharedOccurrence | undefined;
  /** For a slow request: the usual time of its route. */
  readonly usualUs?: number;
}

export interface SharedOccurrence {
  /** The IDs of the traces of those batches. */
  readonly batches: readonly string[];
  /** True if a span of the problem names the message or an identifier of this request. */
  readonly isOwn: boolean;
  /** True if the text of the error has an identifier of this request. That is only a hint for the order of a list. */
  readonly isNamedInError?: boolean;
  /** The number of failed spans in the problem. A bad message is in more failed deliveries than the others. */
  readonly failures: number;
}

/** The most severe problem of a trace. Only `failed` means that the request as a whole failed. */
export type TraceStatus =
  | 'failed'
  | Verdict
  | 'lost'
  | 'late'
  | 'twice'
  | 'exhausted'
  | 'retried'
  | 'errors'
  | 'recorded'
  | 'repeated'
  | 'pool'
  | 'one-write';

/** What the spans prove about an operation that several executions of one request ran. */
export type Verdict = 'written-twice' | 'sent-twice' | 'maybe-written-twice' | 'ran-twice';

/** The spans in columns. A span's index is the `work` of its `begin` event minus 1. */
export interface SpanTable {
  readonly length: number;
  /** The strings that `service`, `name` and `callee` refer to. */
  readonly texts: readonly string[];
  /** The label of each text, or ''. See `Named`. */
  readonly labels: readonly string[];
  /** For each text of a query: the tables that tell it from the others with its label, or ''. */
  readonly otherTables: readonly string[];
  readonly service: Uint32Array;
  /** The normalized name: a query without its literals, a method with its route, or the span's own name. */
  readonly name: Uint32Array;
  /** The service, database, queue or host that a span calls, or -1. */
  readonly callee: Int32Array;
  /** For an inner span whose name occurs under several requests: the index in `texts` of its request. Otherwise -1. */
  readonly request: Int32Array;
  /** The outermost and, for that span, the innermost of the nested spans that share a row. Usually the span itself. */
  readonly outer: Int32Array;
  readonly inner: Int32Array;
  /** The node of the trace that recorded the span. */
  readonly lane: Int32Array;
  /** The displayed name of each lane, or '' if it has the spans of several services. */
  readonly laneNames: readonly string[];
  /** The node that receives the span's request or queue message, or -1. It may be an inferred lane. */
  readonly peerLane: Int32Array;
  /** Start and end. A missing time is estimated; see the flags `noStart` and `noEnd`. */
  readonly start: Float64Array;
  readonly end: Float64Array;
  /** For each lane, how far its times are ahead of the corrected ones. It is 0 unless they are shown as recorded. */
  readonly skewUs: readonly number[];
  /** The parent span, or -1. The links have no cycles. */
  readonly parent: Int32Array;
  /** See `Tree.sequence`. */
  readonly sequence: Int32Array;
  /** The attempts of each retried call or redelivered message, in order. */
  readonly retries: readonly (readonly number[])[];
  /** A value of `SPAN_ROLE`. */
  readonly role: Uint8Array;
  /** A combination of `SPAN_FLAG` bits. */
  readonly flags: Uint32Array;
  /** The span's `begin` event, else the `send` of its request, else -1. */
  readonly firstEvent: Int32Array;
  /** The span's `end` event, else the arrival or loss that ends its call, else `firstEvent`. */
  readonly lastEvent: Int32Array;
}

export const SPAN_ROLE = { internal: 0, server: 1, client: 2, producer: 3, consumer: 4 } as const;

export const SPAN_FLAG = {
  /** The status is error, or the span has `error.type` or the HTTP or gRPC status of a failure. */
  failed: 1,
  /** The span failed, and no evidence shows that its failure follows from another one. */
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
  /** A wait for a connection of a pool. */
  poolWait: 256,
  /** A call that ended without success and without the response of its callee. */
  abandoned: 512,
  /** The span names a parent that is not in the trace. */
  orphan: 1024,
  query: 2048,
  /** The span ended without an error, and its status is that of a success. A call also has its response. */
  succeeded: 4096,
  /** The span opens a connection. After the response, that is no work for the request. */
  setup: 8192,
  /** The span has no parent, and belongs to another trace that is linked to the root's. */
  otherRoot: 16_384,
  /** The span ended because a child failed, so it did not wait for the children that outlast it. */
  waitedForFailure: 32_768,
  /** The span only listens for a disconnect, so no work waits for it. */
  listener: 65_536,
  /** The span's failure, delay or repeat is neutral: it was cancelled, or a retry succeeded without a harmful repeat. */
  recovered: 131_072,
  /** The span failed only because its caller had given up, or no longer needed the response. */
  cancelled: 262_144,
  /** The span recorded status 404 as an error, which made nothing else fail. */
  notFound: 524_288,
  /** A request to a generative model. */
  model: 1_048_576,
  /** The execution of an agent's tool, or either end of an MCP tool call. */
  tool: 2_097_152,
  /** Another span records the same call, so the story omits the messages of this one. */
  duplicate: 4_194_304,
  /** The span sends a message to a queue, so its peer lane may be that of a consumer. */
  enqueue: 8_388_608,
  /** The span has an exception event or an error log that a finding of kind `recorded` quotes. */
  recordedError: 16_777_216,
  /** The span prepares a statement or fetches its rows. It has the name of that statement, and is no execution of it. */
  besideStatement: 33_554_432,
  /** The calls that are recorded as its siblings ran inside the span, if it encloses them. */
  encloses: 67_108_864,
  /** The span was cancelled because a concurrent call had failed or won, so its parent waited only for that call. */
  superseded: 134_217_728,
  /** The span only starts, commits or rolls back a transaction. These three are set only if the trace has events. */
  begins: 268_435_456,
  commits: 536_870_912,
  rollsBack: 1_073_741_824,
  /** The span has a statement that writes. It too is set only if the trace has events. */
  writes: 2_147_483_648,
} as const;

export const AGENT_STEP = SPAN_FLAG.model | SPAN_FLAG.tool;

/** Returns whether a span failed and no retry recovered from it. Only such a failure is red. */
export function isUnrecovered({ flags }: SpanTable, span: number): boolean {
  return ((flags[span] ?? 0) & (SPAN_FLAG.failed | SPAN_FLAG.recovered)) === SPAN_FLAG.failed;
}

/** The segments of the critical path in time order. Each is time that its span spent outside its children. */
export interface CriticalPath {
  readonly length: number;
  readonly span: Int32Array;
  readonly start: Float64Array;
  readonly end: Float64Array;
  /** An index of `WAITS`. If it is not 0, the segment is the time before the start of its span. */
  readonly wait: Uint8Array;
}

/** The rows with a smaller share of the total are summed in a report. */
export const MIN_SHARE = 0.05;

/** Why a span has not started yet: its message is in a queue, the reason is unknown, or it follows a failed attempt. */
export const WAITS = [undefined, 'queue', 'gap', 'retry'] as const;

/** What the time of a row is, if it is not the work of its spans. */
export interface RowKind {
  /** The peer that the spans call, if it recorded no spans for the calls. It is '' for several peers. */
  readonly callee?: string | undefined;
  /** Set if the time is that of client spans outside their server spans: the service that they call, or '' for several. */
  readonly transitTo?: string | undefined;
  readonly wait?: 'queue' | 'gap' | 'retry' | 'pool' | undefined;
  /** True if the span with the most time has no end, so that the time is an estimate. */
  readonly isUnfinished?: boolean;
  /** Tells a query from the others with its label: ` + worker` or ` (query 2)`. */
  readonly querySuffix?: string | undefined;
}

export interface TimeRow extends RowKind, Named {
  readonly service: string;
  readonly us: number;
  /** The span that contributes the most time. */
  readonly span: number;
  /** For a shared row: the rows that its operations would have by themselves. */
  readonly parts?: readonly TimeRow[] | undefined;
  /** True for the concurrent work of a call that its caller cancelled. It has no share of the time. */
  readonly isCancelled?: boolean | undefined;
}

/** `us` is the time off the critical path during which at least one of the spans did its own work. */
export interface ConcurrentRow extends TimeRow {
  /** Largest first. */
  readonly spans: readonly number[];
}

interface FindingBase extends Named {
  /** True if a run that the finding counts as a success has only recorded no error. */
  readonly isSuccessAssumed?: boolean | undefined;
  readonly service: string;
  /** The name of the lane that has all the spans, or else the service. `caller` and `callee` are such names too. */
  readonly lane?: string | undefined;
  /** The spans in order of their start: for `late` and `duplicate` the server or consumer spans. */
  readonly spans: readonly number[];
  readonly us: number;
  /** The calling service, if the spans are calls or the finding is `late`. */
  readonly caller?: string | undefined;
  /** The service or inferred lane that was called, if it is known. */
  readonly callee?: string | undefined;
  /** The operations that several executions of one request ran, most severe first. */
  readonly operations?: readonly RepeatedOperation[] | undefined;
  /** Set if the spans are the deliveries or the publishes of one message. */
  readonly queued?: MessageRepeat | undefined;
  /** True for a successful retry with one write or a neutral verdict, and for the failures and delays of its attempts. */
  readonly isRecovered?: boolean;
}

/** A fault of the network, of a pool or of a transaction, as opposed to an ordinary exception. */
export type KnownFault =
  | 'timeout'
  | 'disconnect'
  | 'refused'
  | 'pool-timeout'
  | 'deadlock'
  | 'lock-timeout'
  | 'serialization';

/** Spans in which a failure begins. `us` is the sum of their durations. */
export interface FailureFinding extends FindingBase, SpanError {
  readonly kind: 'failure';
  /** True if the failure begins in the root, or propagated to it. */
  readonly fatal: boolean;
  /** True if this is the error with which the report of a failed request opens. */
  readonly leads?: boolean;
  /** Set if the spans have only a status, and another finding has an error that ended inside them. Outermost first. */
  readonly callers?: readonly FailedCaller[] | undefined;
  /** The span that a fatal failure reached, if the spans show that the failure begins in this finding. */
  readonly propagatedTo: string | undefined;
  /** The service and the name of the root, if it is the span of a request that succeeded. */
  readonly succeededRequest: string | undefined;
  /** The nearest error with a reason among the spans that the failure reached. Set if its own span has no reason. */
  readonly outerError?: { readonly span: number; readonly reporter: string; readonly error: SpanError } | undefined;
  /** Number of operations among the spans besides the first. Calls to different callees are different operations. */
  readonly otherNames: number;
  /** The error of each span. Set if the messages differ in their arguments, so that `message` is an example. */
  readonly spanErrors: readonly SpanError[] | undefined;
  /** True if the spans are calls that got no response before their time limit. */
  readonly timedOut: boolean;
  readonly fault?: KnownFault | undefined;
  /** True if the request succeeded, and the spans ended before its response. It has not handled the failure of a job. */
  readonly isHandled: boolean;
  /** Set if the spans are calls that were cancelled after equal, concurrent calls had responded. */
  readonly cancellation?: Cancellation | undefined;
}

export interface FailedCaller extends Named, Pick<FindingBase, 'service' | 'lane' | 'caller' | 'callee'> {
  readonly status: string | undefined;
}

export interface Cancellation {
  /** The size of the fan-out, and the number of its successful responses before the cancellation. */
  readonly calls: number;
  readonly responses: number;
  /** The server spans that still finished. See `LateFinding.ends`. */
  readonly finished: readonly { readonly server: number; readonly lastSpan: number; readonly us: number }[];
}

/** Why the outcome of a write is unknown. */
export type Doubt =
  | 'no-response'
  | 'no-commit-response'
  | 'failed-statement'
  | 'unknown-error'
  | 'no-transactions'
  | 'unknown-transaction'
  | 'unknown-statement';

/** A span that changes data or passes work on, inside a server or consumer span, and that was not undone. */
export interface Write extends Named {
  /** Undefined if all the spans were committed. */
  readonly doubt?: Doubt | undefined;
  readonly spans: readonly number[];
  /** The query, or the service and the name of the call. */
  readonly name: string;
}

/** `spans` has one span for each execution. Of a write that was written twice, it has only the committed ones. */
export interface RepeatedOperation extends Write {
  readonly executions: readonly number[];
  /** The span in each execution, including those that may not have been committed. */
  readonly runs: readonly number[];
  /** The further runs that were rolled back or refused. */
  readonly undone: readonly number[];
  readonly verdict: Verdict;
}

/** The write of a request of which only one execution had an effect. */
export interface SingleWrite {
  readonly write: Write;
  /** False if an execution may have repeated the write in spans that the trace lacks. */
  readonly isComplete: boolean;
  /** True if another execution sent a write, and the times do not show whether its ROLLBACK undid that write. */
  readonly hasUndecided?: boolean;
}

/** The server spans of one request whose work succeeded up to `us` after their caller had given up. */
export interface LateFinding extends FindingBase {
  readonly kind: 'late';
  /** For each server span, the span in which its work ends, and the delay. */
  readonly ends: readonly { readonly lastSpan: number; readonly us: number }[];
  /** The status with which the caller gave up. */
  readonly status: string | undefined;
  /** True if the caller did not give up, but lost its connection. */
  readonly isDisconnected: boolean;
  readonly write: Write | undefined;
  /** True if the write ended after the call. */
  readonly isWriteLate: boolean;
  /** True if another execution of the same request also succeeded. `write` then has its span too, if it has one. */
  readonly twice: boolean;
}

/** Executions of one request or message that took effect, none late. `us` is the duration of all but the first. */
export interface DuplicateFinding extends FindingBase {
  readonly kind: 'duplicate';
  /** A write that each execution has. */
  readonly write: Write | undefined;
}

/** The writes of one service for a request whose caller saw a failure. `us` is the sum of their durations. */
export interface WriteFinding extends FindingBase {
  readonly kind: 'write';
  /** Undefined if the writes were committed. */
  readonly doubt?: Doubt | undefined;
  /** True if the trace records the commit of each write. */
  readonly hasCommit?: boolean;
  /** The distinct names of the writes, in order. */
  readonly names: readonly Named[];
  /** The call that failed, unless it is the request of the whole trace. */
  readonly request: FailedRequest | undefined;
}

interface FailedRequest {
  readonly span: number;
  readonly caller: string | undefined;
  readonly callee: string;
  /** The callee with the name of the operation. */
  readonly target: string;
}

/** The attempts of one call. `us` is the time from the first start to the last start. */
export interface RetryFinding extends FindingBase {
  readonly kind: 'retry';
  /** True if the last attempt succeeded. */
  readonly ok: boolean;
  /** One entry for each of `spans`. */
  readonly attempts: readonly Attempt[];
  /** The error of the first attempt, and its fault. */
  readonly error: SpanError;
  readonly fault: KnownFault | undefined;
  /** Set if the attempts are the deliveries of a message. There is only one if the others have no span. */
  readonly delivery?: { readonly successes: number } | undefined;
  /** True if the attempts are the runs of a handler, and not the calls to it. */
  readonly isRerun?: boolean;
  readonly single?: SingleWrite | undefined;
  /** False if the calls may be different requests to one URL. */
  readonly isProven: boolean;
  /** The retries that recur inside the attempts, outermost first. `spans` has the attempts of all `chains`. */
  readonly nested: readonly (FindingBase & { readonly chains: readonly (readonly number[])[] })[];
}

export interface Attempt {
  /** The lane or the address that the attempt went to. Set only if the attempts went to different peers. */
  readonly peer: string | undefined;
  readonly result: 'succeeded' | 'failed' | 'no-response' | 'other';
  readonly error: SpanError;
}

/** Exception events or error logs with one text, which no other finding quotes. They fail no request. `us` is 0. */
export interface RecordedFinding extends FindingBase, SpanError {
  readonly kind: 'recorded';
  /** The number of records. A span may have several. */
  readonly count: number;
  /** True if the messages differ in their arguments. */
  readonly isExample: boolean;
  /** The number of operations among the spans besides the first. */
  readonly otherNames: number;
  /** True if the request failed without another reason, so that its report opens with this error. */
  readonly leads: boolean;
  /** True if the records only say that a task was cancelled, and neither their spans nor the request failed. */
  readonly isHandledCancellation: boolean;
}

/** Long waits for a connection of a pool. `us` is the time that they cover. */
interface PoolFinding extends FindingBase {
  readonly kind: 'pool';
  /** True if the span also covers the opening of a connection. */
  readonly mayBeNetwork: boolean;
}

/** Many calls with the same name, mostly in sequence. `us` is the time that they cover. */
interface RepeatedFinding extends FindingBase {
  readonly kind: 'repeated';
  /** The maximum number of concurrent calls. */
  readonly atOnce: number;
  /** Set if a sanitizer has replaced the tables of the statements. */
  readonly mayDiffer?: true;
}

export type Finding =
  | FailureFinding
  | LateFinding
  | DuplicateFinding
  | WriteFinding
  | RetryFinding
  | RepeatedFinding
  | PoolFinding
  | RecordedFinding;

/** The time table of another trace, subtracted from this one's. */
export interface TimeComparison {
  readonly other: TraceSummary;
  /** The number of similar traces of which `other` and each `otherUs` are the median. Absent if the user chose `other`. */
  readonly medianOf?: number;
  /** Largest difference first. */
  readonly time: readonly ComparedTimeRow[];
  /** The kinds of call whose number differs. */
  readonly calls: readonly ComparedCalls[];
  readonly findings: readonly ChangedFinding[];
}

export interface ComparedCalls {
  /** A `call` is any call but a query. */
  readonly kind: 'query' | 'call';
  readonly count: number;
  readonly otherCount: number;
}

export interface ChangedFinding {
  /** `gone` means that only the other trace has the finding. */
  readonly change: 'gone' | 'new';
  /** Fixed words, such as “N+1 calls”. */
  readonly kind: string;
  /** The message of the error, or the operation. A shared copy omits it. */
  readonly subject?: string | undefined;
}

export interface ComparedTimeRow extends RowKind, Named {
  readonly service: string;
  readonly us: number;
  readonly otherUs: number;
  /** True if the row has a statement that the other traces lack, although they have one with its label. */
  readonly isChanged: boolean;
}
