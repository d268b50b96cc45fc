/** Joins the spans of several requests into one list. A batch that handles several of them is in that list once. */
import { inStartOrder } from '../../../span-analysis/follow/identifier-index';
import type { Gap } from '../../../span-analysis/overlaps/gaps';
import { overlapsOf } from '../../../span-analysis/overlaps/overlaps';
import type { ListedTrace } from '../../../span-analysis/trace-list';
import { ownRecords } from '../../../spans/batches/own-records';
import { factsOf, withFacts } from '../../../spans/facts/read-facts';
import type { Log, Span } from '../../../spans/span';
import { rootOf } from '../../../spans/trace-groups';
import type { Overlaps } from '../../../trace/span-report/overlaps';

export interface JoinedRequests {
  /** In the order of their start, so the result does not depend on the request from which the reader came. */
  readonly requests: readonly ListedTrace[];
  readonly spans: readonly Span[];
  readonly logs: readonly Log[];
  /** The number of each span's request. It is 0 if several requests have the span, or if it is another request's. */
  readonly requestOfSpan: Uint8Array;
  /** Takes a span of any of the requests. */
  indexOf(span: Span): number;
  rootIndexOf(request: ListedTrace): number;
}

export function joinRequests(traces: readonly ListedTrace[]): JoinedRequests {
  const requests = inStartOrder(traces);
  const spans: Span[] = [];
  const indexes = new Map<string, number>();
  for (const span of requests.flatMap((request) => request.spans)) {
    const known = indexes.get(spanIdentity(span));
    if (known === undefined) indexes.set(spanIdentity(span), spans.push(span) - 1);
    // A list can give each request a copy of a batch that has only its own links.
    else if (spans[known] !== span) spans[known] = withLinksOf(spans[known]!, span);
  }
  const indexOf = (span: Span): number => indexes.get(spanIdentity(span)) ?? -1;
  const owners = new Uint8Array(spans.length);
  const requestOfSpan = new Uint8Array(spans.length);
  for (const [n, request] of requests.entries())
    for (const index of new Set(ownRecords(request.spans, request.logs ?? []).spans.map(indexOf)))
      requestOfSpan[index] = ++owners[index]! === 1 ? n + 1 : 0;
  const logs = [...new Set(requests.flatMap((request) => request.logs ?? []))];
  return { requests, spans, logs, requestOfSpan, indexOf, rootIndexOf: (request) => indexOf(rootOf(request.spans)!) };
}

/** Lists the requests at the same time as one of the joined spans, as the view of its own request does. */
export function* overlapsOfJoined(
  { requests, indexOf }: JoinedRequests,
  span: number,
  all: readonly ListedTrace[],
  gap: Gap | undefined,
): Generator<void, Overlaps | undefined> {
  for (const { spans } of requests) {
    const own = spans.findIndex((each) => indexOf(each) === span);
    if (own >= 0) return yield* overlapsOf(spans, own, all, gap);
  }
  return undefined;
}

/** In Zipkin's format, the two sides of a call share their ID. */
function spanIdentity({ trace, id, kind, start }: Span): string {
  return `${trace} ${id} ${kind} ${start}`;
}

function withLinksOf(span: Span, other: Span): Span {
  const links = [...new Set([...span.links, ...other.links])];
  return links.length === span.links.length ? span : withFacts({ ...span, links }, factsOf(span));
}
