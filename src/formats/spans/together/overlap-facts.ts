/** Finds and words the call of one request that waited, or failed, while the others used its table, its key or its pool. */
import { formatDuration } from '../../../base/wording/duration';
import { statementNameForms } from '../../../span-analysis/operation-names';
import { conflictAmong } from '../../../span-analysis/overlaps/conflict';
import { overlapsOf } from '../../../span-analysis/overlaps/overlaps';
import { storeOf } from '../../../span-analysis/overlaps/store';
import type { OrderNames, OrderWords } from '../../../span-analysis/follow/order-text';
import type { ListedTrace } from '../../../span-analysis/trace-list';
import { factsOf } from '../../../spans/facts/read-facts';
import { isConnectionWait } from '../../../spans/queues';
import { durationOf } from '../../../spans/span';
import type { Span } from '../../../spans/span';
import { hasFailed } from '../../../spans/span-error';
import { overlapText } from '../../../trace/span-report/overlap-text';
import type { Conflict, OverlappingRequest } from '../../../trace/span-report/overlaps';

export interface OverlapFact {
  readonly kind: Conflict | 'pool';
  readonly call: Span;
  /** The trace ID of the request of the call. */
  readonly request: string;
  /** What each other request did meanwhile, and its call. */
  readonly others: readonly { readonly overlap: OverlappingRequest; readonly call: Span }[];
}

export interface StatementWords extends OrderWords {
  /** Further sentences, for which the bar has no room. */
  readonly details?: readonly string[];
}

/** Without a conflicting call, the subject is the longest wait for a connection. Returns none without an overlap. */
export function* overlapFactOf(requests: readonly ListedTrace[]): Generator<void, OverlapFact | undefined> {
  const conflicting = conflictAmong(requests.map(({ spans }) => spans));
  const waits = requests.flatMap(({ spans }) => spans.filter(isConnectionWait));
  const call = conflicting?.span ?? waits.sort((a, b) => durationOf(b) - durationOf(a))[0];
  const own = call && requests.find(({ spans }) => spans.includes(call));
  if (call === undefined || own === undefined) return undefined;
  const listed = (yield* overlapsOf(own.spans, own.spans.indexOf(call), requests))?.requests ?? [];
  const others = listed.map((overlap) => {
    const { spans } = requests.find(({ summary }) => summary.trace === overlap.summary.trace)!;
    return { overlap, call: spans.find(({ id }) => id === overlap.span)! };
  });
  const kind = conflicting?.conflict ?? 'pool';
  return others.length === 0 ? undefined : { kind, call, request: own.summary.trace, others };
}

/** As in the list of a call, the words state times and no cause. In a shared copy, a key is shortened. */
export function overlapFactWords(
  { call, request, others }: OverlapFact,
  names: OrderNames,
  isShared: boolean,
): StatementWords {
  const us = durationOf(call) / 1000;
  const outcome = `${hasFailed(call) ? 'failed after' : 'took'} ${formatDuration(us)}`;
  const subject = isConnectionWait(call) ? 'The wait for a connection' : `The call “${names.call(call)}”`;
  const meanwhile = others.map(({ overlap, call: other }) => {
    const label = isShared ? shortCallOf(other, overlap.call) : overlap.call;
    return `${names.request(overlap.summary.trace).replace(/^r/, 'R')}: ${overlapText({ ...overlap, call: label }, us)}`;
  });
  const label = `the ${isConnectionWait(call) ? 'wait' : 'call'} of ${names.request(request)} ${outcome}`;
  const text = `${subject} in ${names.request(request)} ${outcome}.`;
  return meanwhile.length > 1 ? { label, text, details: meanwhile } : { label, text: `${text} ${meanwhile[0]!}` };
}

/** The label of any other call has only its verb and its table. */
function shortCallOf(call: Span, label: string): string {
  const query = factsOf(call).db?.query;
  return query !== undefined && storeOf(call).isKeyValue ? statementNameForms(query, factsOf(call)).short : label;
}
