/** The records of a request without those of the other requests in its batches. */
import { NO_LINKS, NO_NOTES } from '../span';
import type { Log, Span } from '../span';
import { rootOf } from '../trace-groups';
import { OWNER, batchShareOf } from './batch-share';
import { batchSizeOf } from './batch-spans';
import { logNames, spanNames } from './request-names';

export interface Records {
  readonly spans: readonly Span[];
  readonly logs: readonly Log[];
}

/** For a search. A span that failed only for another request is a copy without that error. */
export function ownRecords(spans: readonly Span[], logs: readonly Log[]): Records {
  const isShared = spans.some(({ links }) => links.length > 0) && mayNameRequests({ spans, logs }, spans[0]!.trace);
  const share = isShared ? batchShareOf(spans, logs, rootOf(spans)!.trace) : undefined;
  if (share === undefined) return { spans, logs };
  const own = spans
    .map((span, index) => (share.failedForOthers.has(index) ? withoutError(span) : span))
    .filter((_, index) => share.owner[index] !== OWNER.foreign);
  return { spans: own, logs: share.logs };
}

/** Returns false if no record of a batch can belong to one request. The records of the trace `except` do not count. */
export function mayNameRequests({ spans, logs }: Records, except?: string): boolean {
  const hasName = (span: Span): boolean =>
    span.trace === except
      ? batchSizeOf(span) > 1
      : batchSizeOf(span) < 2 && (span.links.length > 0 || spanNames(span).length > 0);
  return spans.some(hasName) || logs.some((log) => log.trace !== except && logNames(log).length > 0);
}

/** Returns a span at the same place that says nothing, so that no rule applies to it. */
export function blankSpan({ trace, id, parent, start, end = start, origin, process }: Span): Span {
  const [name, attributes, links, notes] = ['', {}, NO_LINKS, NO_NOTES];
  return {
    trace,
    id,
    parent,
    kind: 'internal',
    start,
    end,
    origin,
    process,
    name,
    attributes,
    links,
    notes,
    failed: false,
  };
}

function withoutError(span: Span): Span {
  const attributes = Object.entries(span.attributes).filter(([key]) => !/^(?:error|exception|otel\.status)/.test(key));
  const cleared = { failed: false, message: undefined, notes: NO_NOTES, errorRecords: undefined };
  return { ...span, ...cleared, attributes: Object.fromEntries(attributes) };
}
