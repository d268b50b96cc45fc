/** Finds the spans that handle or receive messages, and what each of them records about its messages. */
import { SLICE } from '../../base/job';
import { createHiddenField } from '../../base/structures/hidden-field';
import { linkedMessageFacts } from '../../spans/facts/read-facts';
import type { MessageFacts } from '../../spans/facts/span-facts';
import { isSettlement } from '../../spans/queues';
import type { Link, Span } from '../../spans/span';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import { childrenOf } from '../../trace/span-report/tree';
import { hasFlag } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import type { Publishes } from './publishes';

/** One message of one span. */
export interface Receipt {
  readonly span: number;
  /** The spans inside a handler whose own span is missing. `span` is the first of them. */
  readonly orphans?: readonly number[];
  /** The span of the client library that has handed this delivery to the listener of a framework. */
  readonly firstRecord?: number;
  /** The publish that the span names as its parent or in a link, or -1. */
  readonly publish: number;
  readonly isLinked: boolean;
  readonly facts: MessageFacts | undefined;
  readonly batchSize: number;
  /** The span only fetches the message. It is a delivery if its service has no handler of that message. */
  readonly isPoll: boolean;
}

type Reference = Pick<Receipt, 'publish' | 'isLinked' | 'facts'>;

/** A batch is analysed with each of its requests. */
const distinctLinks = createHiddenField<Span, readonly Link[]>();

/** Returns the receipts in order of their recorded start. */
export function* findReceipts(graph: SpanGraph, publishes: Publishes): Generator<void, Receipt[]> {
  const { role, facts } = graph;
  const receipts: Receipt[] = [];
  for (let n = 0; n < graph.sequence.length; n++) {
    if (n % SLICE === SLICE - 1) yield;
    const span = graph.sequence[n]!;
    const own = facts[span]!.message;
    const isReceiver =
      role[span] === SPAN_ROLE.consumer || (role[span] === SPAN_ROLE.client && own?.operation === 'receive');
    if (!isReceiver || own?.isSettlement === true) continue;
    const isPoll = !handlesMessage(graph, span);
    const { references, batchSize } = yield* referencesOf(graph, publishes, span);
    for (const { publish, isLinked, facts: named } of isPoll ? references.filter(namesMessage) : references)
      receipts.push({ span, publish, isLinked, facts: named, batchSize, isPoll });
  }
  return receipts;
}

function namesMessage({ publish, facts }: Reference): boolean {
  return publish >= 0 || facts?.id !== undefined;
}

/** Some instrumentations, such as pika's, name the handler `receive`. A span that only polls has no work inside it. */
function handlesMessage(graph: SpanGraph, receiver: number): boolean {
  const { spans, role, facts } = graph;
  if (role[receiver] !== SPAN_ROLE.consumer) return false;
  const operation = facts[receiver]!.message?.operation ?? 'process';
  if (operation === 'process' || operation === 'deliver') return true;
  const inner = childrenOf(graph, receiver).filter((child) => !isSettlement(spans[child]!));
  if (inner.some((child) => role[child] === SPAN_ROLE.consumer)) return false;
  return inner.some((child) => !hasFlag(graph, child, SPAN_FLAG.setup));
}

function* referencesOf(
  graph: SpanGraph,
  publishes: Publishes,
  span: number,
): Generator<void, { references: Reference[]; batchSize: number }> {
  const { links, parent: parentId } = graph.spans[span]!;
  const { message: own, isBatch, batchSize: recordedSize } = graph.facts[span]!;
  const { linked, count } = yield* linkedReferences(graph, publishes, span);
  // A span without a recorded parent has its first link as its parent in the tree.
  const sender = parentId === undefined && links.length > 0 ? -1 : publishes.recordedBy(graph.parent[span]!);
  if ((recordedSize ?? count) > 1 && linked.length > 0) {
    if (sender >= 0 && linked.every(({ publish }) => publish !== sender))
      linked.push({ publish: sender, isLinked: false, facts: own });
    // The publishes that are not in this trace belong to other requests.
    const published = linked.filter(({ publish }) => publish >= 0);
    return { references: published.length > 0 ? published : linked, batchSize: recordedSize ?? count };
  }
  const [first] = linked;
  const isLinked = first !== undefined && first.publish >= 0;
  const facts = own?.id === undefined ? (first?.facts ?? own) : own;
  const isOne = facts?.id !== undefined || !isBatch;
  return {
    references: [{ publish: isLinked ? first.publish : sender, isLinked, facts }],
    batchSize: recordedSize ?? (count || Number(isOne)),
  };
}

/** `count` includes the links whose target is missing. A link to any other span is the context of the consumer. */
function* linkedReferences(
  graph: SpanGraph,
  publishes: Publishes,
  span: number,
): Generator<void, { linked: Reference[]; count: number }> {
  const { spans, ids } = graph;
  const linked: Reference[] = [];
  let count = 0;
  for (const [n, link] of (yield* distinctLinksOf(spans[span]!)).entries()) {
    if (n % SLICE === SLICE - 1) yield;
    const reference = { publish: linkedPublish(link), isLinked: true, facts: linkedMessageFacts(link, spans[span]!) };
    if (namesMessage(reference)) linked.push(reference);
    if (namesMessage(reference) || ids.first(link.trace, link.id) < 0) count++;
  }
  return { linked, count };

  function linkedPublish({ trace, id }: Link): number {
    for (let at = ids.first(trace, id); at >= 0; at = ids.next(at))
      if (publishes.recordedBy(at) >= 0) return publishes.recordedBy(at);
    return -1;
  }
}

/** Keeps the first link to each message. */
function* distinctLinksOf(consumer: Span): Generator<void, readonly Link[]> {
  const known = consumer.links.length < 2 ? consumer.links : distinctLinks.get(consumer);
  if (known !== undefined) return known;
  const links: Link[] = [];
  const seen = new Set<string>();
  for (const [n, link] of consumer.links.entries()) {
    if (n % SLICE === SLICE - 1) yield;
    const key = `${link.trace} ${link.id} ${linkedMessageFacts(link, consumer)?.id}`;
    if (seen.size < seen.add(key).size) links.push(link);
  }
  distinctLinks.set(consumer, links);
  return links;
}
