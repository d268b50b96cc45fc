/** Associates a trace with the analysis of the spans that it was built from. */
import type { Identifier } from '../identifier';
import type { PlainObject, Trace } from '../trace';
import type { SpanId } from './event-keys';
import type { Explanation, TraceSummary } from './explanation';
import type { OverlapLine, Overlaps } from './overlaps';
import type { TogetherStatements } from './together';

export interface Explained {
  readonly explanation: Explanation;
  /** Returns the recorded data of a span. */
  detail(span: number): SpanDetail;
  idOf?(span: number): SpanId;
  /** Returns the traces of this request that a reference without a span ID can count in. */
  readonly countedTraces?: (() => readonly CountedTrace[]) | undefined;
  /** Searches the other traces of the file for the requests at the same time as a call. */
  readonly overlaps?: OverlapSearch | undefined;
  /** For the diagram of several requests: words it again with the names and the errors of a shared copy. */
  readonly sharedStatements?: (copy: Explanation) => TogetherStatements;
  /** The traces of the same file, worst first. */
  readonly others?: readonly OtherTrace[];
}

export interface OverlapSearch {
  of(span: number): Generator<void, Overlaps | undefined>;
  lines(): Generator<void, OverlapLine[]>;
}

export interface OtherTrace {
  readonly summary: TraceSummary;
  analyze(): Generator<void, Explanation>;
  /** Returns the text that a filter searches. It is built on first use. */
  searchText(): string;
}

export interface SpanDetail {
  readonly id: string;
  /** The name as recorded. */
  readonly name: string;
  /** The recorded start in milliseconds since 1970, if the file has dates. */
  readonly startMs?: number | undefined;
  /** The error type and message of a failed span, as one line. */
  readonly error?: string | undefined;
  /** The span that failed because this one did. */
  readonly failedParent?: number | undefined;
  readonly attributes: PlainObject;
  /** The statement, if only another span of it has the text, such as the one that prepared it. */
  readonly statement?: string | undefined;
  /** The span's events and log records, in time order. */
  readonly logs: readonly SpanLog[];
  /** The number of logs that were not sent to the view. */
  readonly omittedLogs?: number;
  /** The identifiers that a view can follow. */
  readonly identifiers?: readonly Identifier[];
  /** The attributes of the process. */
  readonly process: PlainObject;
}

export interface SpanLog {
  /** Microseconds on the time axis of the trace. Absent if the time was not recorded. */
  readonly us?: number | undefined;
  readonly text: string;
  readonly fields: PlainObject;
}

/** The events that a stored reference without a span ID counts (src/old-forms/span-position). */
export interface CountedTrace {
  readonly traceIds: readonly string[];
  readonly isWholeFile: boolean;
  readonly build: (byService: boolean) => Trace;
}

/** Returns the analysis of a trace. Undefined if the trace has no spans, or is still being read. */
export function explainedOf({ origin }: Trace): Explained | undefined {
  return origin.kind === 'spans' ? origin.explained : undefined;
}
