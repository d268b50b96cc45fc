/**
 * Divides the spans that are shown with a request among their owners. A request is shown with each whole batch that has
 * its message, but a span of that batch which names another message or another identifier belongs to another request.
 */
import { addTo } from '../../base/structures/collections';
import { isErrorNote } from '../error-notes';
import { factsOf, linkedMessageFacts } from '../facts/read-facts';
import { isEnqueue } from '../queues';
import type { Log, Span } from '../span';
import { hasFailed } from '../span-error';
import { batchSizeOf, linksBeyond, linksInto } from './batch-spans';
import { createNameTest, errorNames, logNames, messageNames, spanNames } from './request-names';
import type { Name, NameTest } from './request-names';

/**
 * - `request`: the span is in no shared batch.
 * - `batch`: it works for the whole batch, or does not say for which message.
 * - `named`: it is in a batch, and names this request.
 * - `foreign`: it is in a batch, and names another request.
 */
export const OWNER = { request: 0, batch: 1, named: 2, foreign: 3 } as const;

export interface BatchShare {
  /** A value of `OWNER` for each span. */
  readonly owner: Uint8Array;
  /** The parent of each span, or else the only span to which it links, or -1. */
  readonly parent: Int32Array;
  /** The spans that handle several messages, of which some are from other requests. */
  readonly batches: readonly number[];
  /** The spans of a batch that failed only because of the work for another request. */
  readonly failedForOthers: ReadonlySet<number>;
  /** The spans of a batch with a logged error that names this request. */
  readonly failedForRequest: ReadonlySet<number>;
  /** The failed spans of a batch whose error has an identifier of this request in its text. */
  readonly namedInError: ReadonlySet<number>;
  /** The log records that belong to no other request. */
  readonly logs: readonly Log[];
}

interface Forest {
  readonly spans: readonly Span[];
  readonly traces: ReadonlySet<string>;
  readonly parent: Int32Array;
  /** Each parent precedes its children. It lacks the spans in a cycle. */
  readonly order: readonly number[];
  indexOf(trace: string | undefined, id: string | undefined): number;
}

/** `request` is the ID of the request's trace. Returns undefined if the request shares no span with another one. */
export function batchShareOf(spans: readonly Span[], logs: readonly Log[], request: string): BatchShare | undefined {
  if (!spans.some(({ links }) => links.length > 0)) return undefined;
  const forest = forestOf(spans);
  const batches = forest.order.filter((span) => isSharedBatch(forest, span));
  const owner = sharedZone(forest, batches, request);
  if (!owner.includes(OWNER.batch)) return undefined;
  const logsOf = new Map<number, Log[]>();
  for (const log of logs) addTo(logsOf, forest.indexOf(log.trace, log.span), log);
  const isOwn = createNameTest(requestNames(forest, owner, logsOf, request));
  assignOwners(forest, owner, batches, (span) => {
    const [names, logged] = [spanNames(spans[span]!), logsOf.get(span)];
    return isOwn(logged === undefined ? names : [...names, ...logged.flatMap(logNames)]);
  });
  const isForeignLog = (log: Log): boolean => {
    const spanOwner =
      owner[forest.indexOf(log.trace, log.span)] ?? (log.trace === request ? OWNER.request : OWNER.batch);
    return spanOwner === OWNER.foreign || (spanOwner === OWNER.batch && isOwn(logNames(log)) === false);
  };
  const ownLogs = logs.filter((log) => !isForeignLog(log));
  const isNamedInError = (span: number): boolean =>
    owner[span] === OWNER.batch && isOwn(errorNames(spans[span]!)) === true;
  const namedInError = new Set(forest.order.filter(isNamedInError));
  return {
    owner,
    parent: forest.parent,
    batches,
    namedInError,
    ...blameOf(forest, owner, logsOf, isOwn),
    logs: ownLogs,
  };
}

function forestOf(spans: readonly Span[]): Forest {
  const indexes = new Map<string | undefined, Map<string | undefined, number>>();
  spans.forEach(({ trace, id }, span) => {
    if (!indexes.has(trace)) indexes.set(trace, new Map());
    indexes.get(trace)!.set(id, span);
  });
  const indexOf: Forest['indexOf'] = (trace, id) => indexes.get(trace)?.get(id) ?? -1;
  const parentOf = (span: Span): number => {
    if (span.parent !== undefined) return indexOf(span.trace, span.parent);
    return batchSizeOf(span) === 1 ? indexOf(span.links[0]!.trace, span.links[0]!.id) : -1;
  };
  const parent = new Int32Array(spans.map(parentOf));
  const children = new Map<number, number[]>();
  parent.forEach((up, span) => addTo(children, up, span));
  const order = [...(children.get(-1) ?? [])];
  for (const span of order) for (const child of children.get(span) ?? []) order.push(child);
  return { spans, traces: new Set(indexes.keys() as Iterable<string>), parent, order, indexOf };
}

function isSharedBatch({ spans, traces, parent, indexOf }: Forest, index: number): boolean {
  const [span, up] = [spans[index]!, spans[parent[index]!]];
  if (batchSizeOf(span) < 2) return false;
  const isSend = (target: Span | undefined): boolean => target !== undefined && isEnqueue(target);
  const own = linksInto(span, traces).filter(
    ({ trace, id }) => trace !== span.trace || isSend(spans[indexOf(trace, id)]),
  );
  // Some consumers continue the trace of their first message, and link to the others.
  if (own.length === 0 && !isSend(up)) return false;
  if (linksBeyond(span, traces)) return true;
  // One link can stand for all messages that a producer has sent together.
  const senders = own.flatMap(({ trace, id }) => spans[indexOf(trace, id)] ?? []);
  return batchSizeOf(span) > own.length && !senders.some((sender) => factsOf(sender).isBatch);
}

/** Marks the batches, the other traces that also consume for other requests, and all work that those cause. */
function sharedZone({ spans, traces, parent, order }: Forest, batches: readonly number[], request: string): Uint8Array {
  const owner = new Uint8Array(spans.length);
  const shared = new Set(
    spans.filter((span) => span.kind === 'consumer' && linksBeyond(span, traces)).map(({ trace }) => trace),
  );
  for (const span of batches) {
    owner[span] = OWNER.batch;
    shared.add(spans[span]!.trace);
  }
  shared.delete(request);
  for (const span of order)
    if (parent[span]! < 0 ? shared.has(spans[span]!.trace) : owner[parent[span]!] === OWNER.batch)
      owner[span] = OWNER.batch;
  return owner;
}

function* requestNames(
  { spans, traces }: Forest,
  owner: Uint8Array,
  logsOf: ReadonlyMap<number, readonly Log[]>,
  request: string,
): Generator<Name> {
  for (const [index, span] of spans.entries()) {
    for (const link of linksInto(span, traces)) yield* messageNames(linkedMessageFacts(link, span));
    if (owner[index] !== OWNER.request) continue;
    yield* [...spanNames(span), ...messageNames(factsOf(span).message)];
    for (const log of logsOf.get(index) ?? []) yield* logNames(log);
  }
  for (const log of logsOf.get(-1) ?? []) if (log.trace === request) yield* logNames(log);
}

/** The outermost span that names a request decides for its descendants. */
function assignOwners(
  { spans, traces, parent, order }: Forest,
  owner: Uint8Array,
  batches: readonly number[],
  namesRequest: (span: number) => boolean | undefined,
): void {
  const linksRequest = (span: number): boolean | undefined =>
    spans[span]!.kind === 'consumer' && spans[span]!.links.some(({ trace }) => trace !== spans[span]!.trace)
      ? linksInto(spans[span]!, traces).some(({ trace }) => trace !== spans[span]!.trace)
      : undefined;
  // The spans around a message of the request belong to no other request, whatever they name.
  const common = new Set(batches);
  for (const span of order.toReversed()) if (common.has(span) || linksRequest(span)) common.add(parent[span]!);
  for (const span of order) {
    if (owner[span] !== OWNER.batch || common.has(span)) continue;
    const inherited = owner[parent[span]!] ?? OWNER.batch;
    const isOwn = inherited > OWNER.batch ? inherited === OWNER.named : (linksRequest(span) ?? namesRequest(span));
    if (isOwn !== undefined) owner[span] = isOwn ? OWNER.named : OWNER.foreign;
  }
}

/** A failed span of a batch takes its owner from its failed children and from its logged errors. */
function blameOf(
  { spans, parent, order }: Forest,
  owner: Uint8Array,
  logsOf: ReadonlyMap<number, readonly Log[]>,
  isOwn: NameTest,
): Pick<BatchShare, 'failedForOthers' | 'failedForRequest'> {
  const [failedForOthers, failedForRequest] = [new Set<number>(), new Set<number>()];
  /** For each span with failed children: whether all of them have failed for other requests. */
  const hasOnlyForeign = new Map<number, boolean>();
  for (const span of order.toReversed()) {
    const logged = owner[span] === OWNER.batch ? logsOf.get(span) : undefined;
    const isNamed = logged && isOwn(logged.filter(isErrorNote).flatMap(logNames));
    if (isNamed === true) failedForRequest.add(span);
    if (!hasFailed(spans[span]!)) continue;
    if (owner[span] === OWNER.batch && (isNamed === undefined ? hasOnlyForeign.get(span) : !isNamed))
      failedForOthers.add(span);
    const isForeign = owner[span] === OWNER.foreign || failedForOthers.has(span);
    hasOnlyForeign.set(parent[span]!, isForeign && hasOnlyForeign.get(parent[span]!) !== false);
  }
  return { failedForOthers, failedForRequest };
}
