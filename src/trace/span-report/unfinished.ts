/** The spans without an end time, and the time of their parents that may belong to them. */
import { SPAN_FLAG, SPAN_ROLE } from './explanation';
import type { Explanation, SpanTable } from './explanation';
import type { Tree } from './tree';

/** For each span, the descendants that it may be waiting for, or -1. */
export interface OpenWork {
  /** The unfinished child that starts first. */
  readonly first: Int32Array;
  /** The span that starts last among the unfinished children and, recursively, their unfinished children. */
  readonly last: Int32Array;
}

/** A span without any time is not known to have started. */
export function isUnfinished({ flags }: SpanTable, span: number): boolean {
  return (flags[span]! & (SPAN_FLAG.noStart | SPAN_FLAG.noEnd)) === SPAN_FLAG.noEnd;
}

export function unfinishedSpans({ spans, focus }: Explanation): number[] {
  const found: number[] = [];
  for (const span of spans.sequence) if (isUnfinished(spans, span) && focus?.inside[span] !== 0) found.push(span);
  return found.sort((a, b) => spans.start[a]! - spans.start[b]!);
}

/** Returns whether a span is unfinished and can block its parent. Zipkin records a one-way send without an end. */
export function isOpenWork(spans: SpanTable, span: number): boolean {
  if (!isUnfinished(spans, span)) return false;
  const isMessaging = spans.role[span] === SPAN_ROLE.producer || spans.role[span] === SPAN_ROLE.consumer;
  return !isMessaging && (spans.flags[span]! & (SPAN_FLAG.follows | SPAN_FLAG.listener)) === 0;
}

/** Returns undefined if no span waits for an unfinished one. */
export function openWorkOf(spans: SpanTable, { order, parent }: Tree, start: Float64Array): OpenWork | undefined {
  const open = order.filter((span) => parent[span]! >= 0 && isOpenWork(spans, span));
  if (open.length === 0) return undefined;
  const first = new Int32Array(spans.length).fill(-1);
  const last = first.slice();
  for (const span of open.reverse()) {
    const up = parent[span]!;
    const innermost = last[span]! < 0 ? span : last[span]!;
    if (first[up]! < 0 || start[span]! < start[first[up]!]!) first[up] = span;
    if (last[up]! < 0 || start[innermost]! > start[last[up]!]!) last[up] = innermost;
  }
  return { first, last };
}
