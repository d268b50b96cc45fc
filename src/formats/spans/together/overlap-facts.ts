/** Finds and words the call of one request that waited, or failed, while the others used its table, its key or its pool. */
import { formatDuration } from '../../../base/wording/duration';
import { statementNameForms } from '../../../span-analysis/operation-names';
import { conflictAmong } from '../../../span-analysis/overlaps/conflict';
import { overlapsOf } from '../../../span-analysis/overlaps/overlaps';
import { storeOf } from '../../../span-analysis/overlaps/store';
import type { OrderNames, OrderWords } from '../../../span-analysis/follow/order-text';
import type { RecordedOrder } from '../../../span-analysis/follow/recorded-order';
import type { ListedTrace } from '../../../span-analysis/trace-list';
import { factsOf } from '../../../spans/facts/read-facts';
import { isConnectionWait } from '../../../spans/queues';
import { durationOf } from '../../../spans/span';
import type { Span } from '../../../spans/span';
import { hasFailed } from '../../../spans/span-error';
import { overlapText } from '../../../trace/span-report/overlap-text';
import { CONFLICT_NOTES, POOL_NOTE } from '../../../trace/span-report/overlaps';
import type { BackgroundNote, Conflict, OverlappingRequest } from '../../../trace/span-report/overlaps';
import { MIN_POOL_WAIT_NS } from './key-calls';

export interface OverlapFact {
  readonly kind: Conflict | 'pool';
  readonly background: BackgroundNote;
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

/** The requests of one identifier are drawn for their order. A wait that is a smaller part of its request is no subject. */
const MIN_WAIT_SHARE = 0.5;

/** Without a conflicting call, the subject is the longest wait for a connection. Returns none if `order` says more. */
export function* overlapFactOf(
  requests: readonly ListedTrace[],
  order: RecordedOrder,
): Generator<void, OverlapFact | undefined> {
  const found = conflictAmong(requests.map(({ spans }) => spans));
  const conflicting = found !== undefined && addsToOrder(found.conflict, order) ? found : undefined;
  const isLongWait = (span: Span): boolean =>
    isConnectionWait(span) && (hasFailed(span) || durationOf(span) >= MIN_POOL_WAIT_NS);
  const waits = found === undefined ? requests.flatMap(({ spans }) => spans.filter(isLongWait)) : [];
  const call = conflicting?.span ?? waits.sort((a, b) => durationOf(b) - durationOf(a))[0];
  const own = call && requests.find(({ spans }) => spans.includes(call));
  if (call === undefined || own === undefined) return undefined;
  const kind = conflicting?.conflict ?? 'pool';
  const isMinor = !hasFailed(call) && durationOf(call) / 1000 < MIN_WAIT_SHARE * own.summary.us;
  if (isMinor && order.identifier !== undefined) return undefined;
  const listed = (yield* overlapsOf(own.spans, own.spans.indexOf(call), requests))?.requests ?? [];
  const others = listed.map((overlap) => {
    const { spans } = requests.find(({ summary }) => summary.trace === overlap.summary.trace)!;
    return { overlap, call: spans.find(({ id }) => id === overlap.span)! };
  });
  const background = kind === 'pool' ? POOL_NOTE : CONFLICT_NOTES[kind];
  return others.length === 0 ? undefined : { kind, background, call, request: own.summary.trace, others };
}

/** Returns whether the subject is the order of a read and a write, and not a wait or an error. */
export function isAboutRows(kind: OverlapFact['kind']): boolean {
  return kind === 'cache' || kind === 'read-then-write';
}

/**
 * A database's own error is more specific than any order. An overlap compares only tables, so for the requests of one
 * identifier, the rules of the order decide whether a read and a write are worth a statement.
 */
function addsToOrder(conflict: Conflict, { facts, identifier }: RecordedOrder): boolean {
  if (conflict === 'deadlock' || conflict === 'serialization') return true;
  return facts.length === 0 && !(isAboutRows(conflict) && identifier !== undefined);
}

/** As in the list of a call, the words state times and no cause. In a shared copy, a key is shortened. */
export function overlapFactWords(
  { kind, call, request, others }: OverlapFact,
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
  const own = names.request(request);
  const [label, text] = isAboutRows(kind)
    ? [`another request writes after the read of ${own}`, `${subject} in ${own} writes after a read.`]
    : [`the ${isConnectionWait(call) ? 'wait' : 'call'} of ${own} ${outcome}`, `${subject} in ${own} ${outcome}.`];
  return meanwhile.length > 1 ? { label, text, details: meanwhile } : { label, text: `${text} ${meanwhile[0]!}` };
}

/** The label of any other call has only its verb and its table. */
function shortCallOf(call: Span, label: string): string {
  const query = factsOf(call).db?.query;
  return query !== undefined && storeOf(call).isKeyValue ? statementNameForms(query, factsOf(call)).short : label;
}
