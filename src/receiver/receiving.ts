/**
 * The interface between the extension host and the trace receiver. Types only, because the web host has no receiver.
 */
import type { ListedProblem } from '../span-analysis/lists/problem-groups';
import type { ProblemSite } from '../span-analysis/lists/problem-sites';
import type { ComparedTrace } from '../span-analysis/lists/trace-comparison';
import type { TracePage, TraceQuery } from '../span-analysis/lists/trace-query';
import type { PackedExplained } from '../span-analysis/packed';
import type { FollowedTraces, Identifier, LookUp } from '../trace/identifier';
import type { TraceSummary } from '../trace/span-report/explanation';
import type { OverlapLine, Overlaps } from '../trace/span-report/overlaps';
import type { TraceHeader } from '../trace/trace';
import type { FailedOperation } from './operation-runs';

/** Requests from the host. The receiver runs in a worker thread, so that the editor stays responsive under any load. */
export type ReceiverRequest =
  /** Listens on each of these ports that is free. The first one falls back to the next free port; 0 means any. */
  | { readonly type: 'start'; readonly ports: readonly [number, ...number[]] }
  /** Stops listening and keeps the received traces. */
  | { readonly type: 'stop' }
  /** Discards the received traces. */
  | { readonly type: 'clear' }
  /** Marks a process as paused or resumed. `session` is its resource attribute `faultline.session`. */
  | { readonly type: 'pause' | 'resume'; readonly session: string; readonly nowMs: number }
  /** Freezes the combined diagram while the user inspects it, or adds the newest traces again. */
  | { readonly type: 'hold'; readonly isHeld: boolean }
  /** Shows one trace by id, or without an id all traces. */
  | { readonly type: 'show'; readonly trace?: string | undefined }
  /** Draws several traces together. The first one counts as selected. */
  | { readonly type: 'show-together'; readonly traces: readonly string[] }
  /** Stops following at the trace that the user sees, without redrawing it. */
  | { readonly type: 'pin'; readonly trace: string }
  /** Shows the newest trace, until the next `show` or `pin`. */
  | { readonly type: 'follow' }
  /** Replaces the hidden routes. */
  | { readonly type: 'hide'; readonly routes: readonly Route[] }
  /** Queries get a `response` or `query-failed` event with the same `id`. */
  | { readonly type: 'list'; readonly id: number; readonly query: ListQuery }
  | { readonly type: 'look-up'; readonly id: number; readonly typed: string }
  /** Also shows the requests. `from` is the trace in which the user has chosen the identifier. */
  | {
      readonly type: 'follow-identifier';
      readonly id: number;
      readonly identifier: Identifier;
      readonly from?: string | undefined;
    }
  | { readonly type: 'time-table'; readonly id: number; readonly trace: string }
  /** `span` is an index in the spans of the selected trace. Without it, the result has the lines of the report. */
  | { readonly type: 'overlaps'; readonly id: number; readonly trace: string; readonly span?: number | undefined }
  | { readonly type: 'export'; readonly id: number; readonly scope?: 'selected' | undefined };

export type ReceiverEvent =
  /** The first port is the one to which programs are pointed. */
  | { readonly type: 'started'; readonly ports: readonly number[] }
  | { readonly type: 'start-failed'; readonly message: string }
  | { readonly type: 'cleared' }
  | { readonly type: 'received'; readonly spans: number; readonly logs: number }
  | ({ readonly type: 'problems' } & ReceivedProblems)
  /** `picture` is absent if the diagram is unchanged. */
  | {
      readonly type: 'update';
      readonly list: TraceChoices;
      readonly isFollowing: boolean;
      readonly picture?: LiveSnapshot;
    }
  | { readonly type: 'response'; readonly id: number; readonly result: QueryResult }
  | { readonly type: 'query-failed'; readonly id: number; readonly message: string }
  /** A sender tried to connect with TLS, which the receiver does not support. */
  | { readonly type: 'tls'; readonly port: number }
  /** An unexpected exception. The receiver keeps running. */
  | { readonly type: 'defect'; readonly message: string }
  /** The thread has ended, and its traces are lost. */
  | { readonly type: 'crashed'; readonly message: string };

export interface ReceivedTrace extends TraceSummary {
  /** Start time in milliseconds since 1970. */
  readonly startMs?: number | undefined;
  /** The operation of `problem.originId`. */
  readonly failedOperation?: FailedOperation | undefined;
}

/** Each list is in the order of the last occurrences, newest first, and omits the traces of hidden routes. */
export interface ReceivedProblems {
  readonly problems: readonly ReceivedProblem[];
  /** The number of older problems that the list lacks. */
  readonly omitted: number;
  readonly clientErrors: readonly ListedProblem[];
}

export interface ReceivedProblem extends ListedProblem {
  readonly sites: readonly ReceivedSite[];
  /** True if `sites` lacks older ones. */
  readonly omitsSites: boolean;
}

export interface ReceivedSite extends Omit<ProblemSite, 'occurrences'> {
  /** Undefined if no success can show a fix. */
  readonly evidence: FixEvidence | undefined;
}

/** The runs of the operation that has failed at a site. All times are milliseconds since 1970. */
export interface FixEvidence {
  readonly operation: Pick<FailedOperation, 'service' | 'label'>;
  readonly firstFailureMs: number;
  /** For each process: its last failure, and its first known span. */
  readonly failures: readonly { readonly process: string; readonly lastMs: number; readonly activeMs: number }[];
  readonly repeats: readonly RepeatedRequest[];
  /** The different error messages, newest first. A fix may cover the input of only one of them. */
  readonly messages: readonly FailedMessage[];
}

export interface FailedMessage {
  /** Equal for messages that differ only in their numbers and IDs. */
  readonly key: string;
  /** The last request that has failed with the message. */
  readonly line: string;
  /** True if a request with the message has succeeded since its last failure. */
  readonly isRepeated: boolean;
}

/** A method and a URL for which the operation has both failed and succeeded. A time that does not exist is infinite. */
export interface RepeatedRequest {
  readonly line: string;
  readonly lastFailureMs: number;
  readonly firstSuccessMs: number;
  /** The last success in a request that has succeeded too. */
  readonly lastProofMs: number;
  /** The processes in which the operation has succeeded. */
  readonly processes: readonly string[];
  /** The first span of the newest of those processes. Infinite if one has no ID, which hides its restarts. */
  readonly newestProcessMs: number;
  /** The first dropped request in which the operation may have succeeded. */
  readonly firstDroppedMs: number;
  /** True if a success does not count yet, because a log record with the error may still arrive. */
  readonly awaitsLogs: boolean;
}

export type Route = Pick<TraceSummary, 'service' | 'name'>;

export type QueryResult = TracePage | ComparedTrace | ExportedTraces | FoundOverlaps | LookUp | FollowedTraces;

export interface FoundOverlaps {
  readonly list?: Overlaps | undefined;
  readonly lines?: readonly OverlapLine[];
}

export interface ListQuery extends TraceQuery {
  readonly withoutHidden?: boolean;
}

/** All kept records as OTLP JSON lines. */
export interface ExportedTraces {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly traces: number;
  readonly spans: number;
  readonly logs: number;
  /** Says what the receiver has dropped, if the export is of all traces. */
  readonly holes: readonly string[];
}

/** The traces that are offered above the diagram. */
export interface TraceChoices {
  /** The newest traces, then the selected one with its neighbours in the same order. Polls come after all others. */
  readonly traces: readonly ReceivedTrace[];
  /** The id of the selected trace. */
  readonly shown: string | undefined;
  /** Total number of traces, including those that are not offered. */
  readonly received: number;
  /** The number of those whose route is not hidden. */
  readonly listed: number;
  /** Says how many traces the receiver has dropped, in a few words. */
  readonly dropped?: string | undefined;
}

/** A snapshot of the live trace, in buffers that can be transferred between threads without copying. */
export interface LiveSnapshot {
  readonly header: TraceHeader;
  readonly t: Float64Array<ArrayBuffer>;
  readonly node: Uint16Array<ArrayBuffer>;
  readonly kind: Uint8Array<ArrayBuffer>;
  readonly cause: Int32Array<ArrayBuffer>;
  readonly partner: Int32Array<ArrayBuffer>;
  readonly label: Uint16Array<ArrayBuffer>;
  readonly labels: readonly string[];
  /** The concatenated JSON details of all events. `ends` holds the end offset of each. */
  readonly details: Uint8Array<ArrayBuffer>;
  readonly ends: Uint32Array<ArrayBuffer>;
  readonly notes: readonly string[];
  /** The subset of `notes` that reports missing data. */
  readonly holes: readonly string[];
  /** The subset of `holes` that the spans state themselves. */
  readonly recordedHoles: readonly string[];
  /** The analysis of a selected trace. */
  readonly explained?: PackedExplained;
}

export interface ReceiverThread {
  send(request: ReceiverRequest): void;
  end(): void;
}

export interface ReceiverModule {
  openReceiver(onEvent: (message: ReceiverEvent) => void): ReceiverThread;
}
