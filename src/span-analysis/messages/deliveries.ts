/** Assigns the receipts of one message to its consumers, and counts the deliveries to each. */
import { addTo } from '../../base/structures/collections';
import { processKeyOf } from '../../spans/request-identity';
import { isSameProcess } from '../../spans/span';
import type { Delivery } from '../../trace/queues/queue-message';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import { TOLERANCE_NS, hasFlag } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import { consumerKey } from './identity';
import type { MissingHandler } from './missing-handlers';
import type { Receipt } from './receipts';
import { settlementsOf, withoutSecondRecords } from './second-records';

/** Instances that receive one publish within this time of each other are subscribers of a broadcast. */
const MAX_BROADCAST_NS = 1e9;

/** Returns the deliveries in order of their start. */
export function numberDeliveries(
  graph: SpanGraph,
  receipts: readonly Receipt[],
  missing: readonly MissingHandler[],
): Delivery[] {
  if (receipts.length < 2 && missing.length === 0) return numbered(graph, receipts, 0);
  const byStart = (a: Receipt | Delivery, b: Receipt | Delivery): number => graph.start[a.span]! - graph.start[b.span]!;
  const byHandler = new Map<string, Receipt[]>();
  const recorded = withoutSecondRecords(graph, receipts, missing);
  const firstRecords = new Map(recorded.map(({ span, firstRecord }) => [span, firstRecord]));
  const keyOf = (span: number): string => consumerKey(graph, firstRecords.get(span) ?? span);
  for (const receipt of recorded) addTo(byHandler, keyOf(receipt.span), receipt);
  for (const handler of missing) addTo(byHandler, keyOf(handler.sameHandler), handler);
  return [...byHandler.values()]
    .flatMap((same) => byInstanceIfBroadcast(graph, same.sort(byStart)))
    .flatMap((same) => repeatsAmong(graph, same))
    .flatMap((repeats, consumer) => numbered(graph, repeats, consumer))
    .sort(byStart);
}

/** Each subscriber of a broadcast is a consumer of its own. */
function byInstanceIfBroadcast(graph: SpanGraph, receipts: readonly Receipt[]): (readonly Receipt[])[] {
  const lastCopies = new Map<number, Receipt>();
  const isBroadcast = receipts.some((receipt) => {
    const previous = lastCopies.get(receipt.publish);
    lastCopies.set(receipt.publish, receipt);
    return (
      previous !== undefined &&
      mayBeOwnCopy(graph, receipt, previous) &&
      !isMuchLater(graph, receipt, previous) &&
      !followsFailure(graph, receipt, previous)
    );
  });
  if (!isBroadcast) return [receipts];
  const byInstance = new Map<string, Receipt[]>();
  for (const receipt of receipts) {
    const { process } = graph.spans[receipt.span]!;
    addTo(byInstance, `${process.machine}\n${processKeyOf(process)}`, receipt);
  }
  return [...byInstance.values()];
}

/** Splits the receipts of one handler into lists, each of which has the deliveries of one copy or its repeats. */
function repeatsAmong(graph: SpanGraph, receipts: readonly Receipt[]): (readonly Receipt[])[] {
  if (receipts.length === 1) return [receipts];
  // A consumer that follows a success may show that the producer's span had several messages.
  if (!receipts.some((receipt) => isOneMessage(graph, receipt))) {
    const isRetry = (receipt: Receipt, n: number): boolean =>
      receipt.batchSize === 1 && followsFailure(graph, receipt, receipts[n]!);
    return receipts.slice(1).every(isRetry) ? [receipts] : receipts.map((receipt) => [receipt]);
  }
  const [repeats, others]: [Receipt[], Receipt[][]] = [[receipts[0]!], []];
  for (const receipt of receipts.slice(1))
    if (isRepeat(graph, receipt, repeats.at(-1)!)) repeats.push(receipt);
    else others.push([receipt]);
  return [repeats, ...others];
}

/** A link is made for one message, and so is a publish that has an ID, a routing key or a task. */
function isOneMessage({ facts: all }: SpanGraph, { publish, isLinked, facts, batchSize }: Receipt): boolean {
  const { id, routingKey, task } = all[publish]?.message ?? {};
  return isLinked || facts?.id !== undefined || (batchSize === 1 && (id ?? routingKey ?? task) !== undefined);
}

/** Concurrent runs in one process are two listeners with one name. */
function isRepeat(graph: SpanGraph, receipt: Receipt, previous: Receipt): boolean {
  return (
    isOtherPublish(receipt, previous) ||
    !isSameInstance(graph, receipt, previous) ||
    graph.start[receipt.span]! >= endOfRun(graph, previous) ||
    isMuchLater(graph, receipt, previous) ||
    followsFailure(graph, receipt, previous)
  );
}

function numbered(graph: SpanGraph, repeats: readonly Receipt[], consumer: number): Delivery[] {
  const group = repeats.find(({ facts }) => facts?.group !== undefined)?.facts!.group;
  const mayBeBroadcast = mayBeSubscribers(graph, repeats);
  let number = 0;
  return repeats.map(({ span, orphans, publish, facts, batchSize }, n) => {
    // A job that waits between its steps runs again without a new delivery.
    const continues = repeats[n - 1]?.facts?.isSuspended === true && !hasFailed(graph, repeats[n - 1]!);
    number = Math.max(continues ? number : number + 1, facts?.deliveryCount ?? 0);
    return {
      span,
      ...(orphans && { orphans }),
      publish,
      consumer,
      ...(group !== undefined && { group }),
      number,
      ...(mayBeBroadcast && number > 1 && { mayBeBroadcast }),
      batchSize,
    };
  });
}

/** An instance that gets a message twice, or a second publish, shows a repeat even if there is a broadcast. */
function mayBeSubscribers(graph: SpanGraph, repeats: readonly Receipt[]): boolean {
  return (
    repeats.length > 1 &&
    repeats.every((receipt, n) => repeats.slice(0, n).every((earlier) => mayBeOwnCopy(graph, receipt, earlier)))
  );
}

/** A consumer group or one queue gives a message to one instance. Otherwise, each instance may have its own queue. */
function mayBeOwnCopy(graph: SpanGraph, receipt: Receipt, earlier: Receipt): boolean {
  const competes = ({ facts }: Receipt): boolean =>
    facts?.group !== undefined || facts?.task !== undefined || (facts?.deliveryCount ?? 0) > 1;
  if (competes(receipt) || competes(earlier) || isOtherPublish(receipt, earlier)) return false;
  const [queue, earlierQueue] = [receipt, earlier].map((each) => workQueueOf(graph, each));
  return !isSameInstance(graph, receipt, earlier) && (queue === undefined || queue !== earlierQueue);
}

/** A RabbitMQ stream gives each instance a copy, and its spans equal those of a queue. So its name excludes no broadcast. */
function workQueueOf({ facts }: SpanGraph, { span }: Receipt): string | undefined {
  const { system, workQueue } = facts[span]!.message ?? {};
  return system === 'rabbitmq' ? undefined : workQueue;
}

function isOtherPublish(a: Receipt, b: Receipt): boolean {
  return a.publish !== b.publish && a.publish >= 0 && b.publish >= 0;
}

function isSameInstance({ spans }: SpanGraph, a: Receipt, b: Receipt): boolean {
  return isSameProcess(spans[a.span]!.process, spans[b.span]!.process);
}

function isMuchLater({ start }: SpanGraph, receipt: Receipt, earlier: Receipt): boolean {
  return start[receipt.span]! - start[earlier.span]! > MAX_BROADCAST_NS;
}

function followsFailure(graph: SpanGraph, { span }: Receipt, previous: Receipt): boolean {
  const follows = graph.start[span]! >= endOfRun(graph, previous) - TOLERANCE_NS || graph.scope[span] === previous.span;
  return follows && hasFailed(graph, previous);
}

/** The broker also delivers a message again if its acknowledgement fails. */
function hasFailed(graph: SpanGraph, { span, orphans, batchSize }: Receipt): boolean {
  const isFailed = (each: number): boolean => hasFlag(graph, each, SPAN_FLAG.failed);
  return orphans !== undefined || isFailed(span) || (batchSize === 1 && settlementsOf(graph, span).some(isFailed));
}

function endOfRun({ end }: SpanGraph, { span, orphans }: Receipt): number {
  return orphans?.reduce((last, orphan) => Math.max(last, end[orphan]!), -Infinity) ?? end[span]!;
}
