/**
 * Finds the messages whose name has no consumer in the whole recording. An untraced consumer and sampling look the
 * same. So the name must be rare, the other messages of its broker must nearly all have their consumers, and a request
 * with the same route and status must have sent another message instead, which has a consumer.
 */
import { addTo } from '../../base/structures/collections';
import { createHiddenField } from '../../base/structures/hidden-field';
import { factsOf } from '../../spans/facts/read-facts';
import { isSameProcess } from '../../spans/span';
import type { Span } from '../../spans/span';
import { hasFailed } from '../../spans/span-error';
import { rootOf } from '../../spans/trace-groups';
import type { ListedTrace } from '../trace-list';
import type { OrderFact } from './order-fact';

/** A publish, or a delivery, which counts as consumed even if its publish is not recorded. */
interface MessageSpan {
  readonly span: Span;
  readonly broker: string;
  readonly name: string;
  readonly isPublish: boolean;
  readonly isConsumed: boolean;
}

interface Tally {
  published: number;
  consumed: number;
  hasConsumer: boolean;
}

interface Brokers {
  /** By broker and by name. */
  readonly tallies: ReadonlyMap<string, ReadonlyMap<string, Tally>>;
  /** The requests with a message that has a consumer, by their route and status. */
  readonly served: ReadonlyMap<string, readonly ListedTrace[]>;
  /** A later message may still be on its way. */
  readonly settledUntil: number;
}

const MAX_SHARE_OF_NAME = 0.1;
const MIN_CONSUMED_SHARE = 0.9;
const SETTLING_NS = 10e9;

const known = createHiddenField<readonly Span[], readonly MessageSpan[]>();
const brokersOfRecording = new WeakMap<readonly ListedTrace[], Brokers>();

export function unconsumedFacts(request: ListedTrace, all: readonly ListedTrace[]): OrderFact[] {
  const unconsumed = messageSpans(request).filter(({ isConsumed }) => !isConsumed);
  if (unconsumed.length === 0) return [];
  if (!brokersOfRecording.has(all)) brokersOfRecording.set(all, readBrokers(all));
  const { tallies, served, settledUntil } = brokersOfRecording.get(all)!;
  const seen = new Set<Tally>();
  return unconsumed.flatMap(({ span, broker, name }): OrderFact[] => {
    const own = tallies.get(broker)?.get(name);
    if (own === undefined || own.hasConsumer || span.start! > settledUntil || seen.has(own)) return [];
    seen.add(own);
    const names = [...tallies.get(broker)!.values()];
    const sum = (count: (tally: Tally) => number): number => names.reduce((total, each) => total + count(each), 0);
    const isRare = own.published < MAX_SHARE_OF_NAME * sum(({ published }) => published);
    const [expected, consumed] = [sum((each) => (each.hasConsumer ? each.published : 0)), sum((each) => each.consumed)];
    if (!isRare || consumed === 0 || consumed < MIN_CONSUMED_SHARE * expected) return [];
    const lacksName = (other: ListedTrace): boolean => messageSpans(other).every((each) => each.name !== name);
    if (served.get(outcomeKey(request))?.some(lacksName) !== true) return [];
    const { trace } = request.summary;
    return [{ kind: 'no-consumer', spans: [span], at: span, request: trace, isUncertain: false, count: own.published }];
  });
}

function readBrokers(all: readonly ListedTrace[]): Brokers {
  let end = -Infinity;
  for (const { spans } of all) for (const span of spans) if (span.end! > end) end = span.end!;
  const settledUntil = end - SETTLING_NS;
  const tallies = new Map<string, Map<string, Tally>>();
  for (const { span, broker, name, isPublish, isConsumed } of all.flatMap(messageSpans)) {
    const names = tallies.get(broker) ?? tallies.set(broker, new Map()).get(broker)!;
    const tally = names.get(name) ?? names.set(name, { published: 0, consumed: 0, hasConsumer: false }).get(name)!;
    tally.hasConsumer ||= isConsumed;
    if (!isPublish || (!isConsumed && span.start! > settledUntil)) continue;
    tally.published++;
    if (isConsumed) tally.consumed++;
  }
  const served = new Map<string, ListedTrace[]>();
  for (const request of all)
    if (messageSpans(request).some((each) => each.isPublish && each.isConsumed))
      addTo(served, outcomeKey(request), request);
  return { tallies, served, settledUntil };
}

function outcomeKey({ summary: { service, name, failed }, spans }: ListedTrace): string {
  return `${service}\n${name}\n${factsOf(rootOf(spans)!).result.httpStatus ?? failed}`;
}

function messageSpans({ spans }: ListedTrace): readonly MessageSpan[] {
  let found = known.get(spans);
  if (found === undefined) known.set(spans, (found = readMessageSpans(spans)));
  return found;
}

function readMessageSpans(spans: readonly Span[]): MessageSpan[] {
  const isPublish = (span: Span): boolean => factsOf(span).message?.isEnqueue === true;
  const ofMessages = spans.filter((span) => span.kind === 'consumer' || (isPublish(span) && !hasFailed(span)));
  if (ofMessages.length === 0) return [];
  const publishes = new Map(ofMessages.filter(isPublish).map((span) => [span.id, span]));
  const consumed = new Set<Span>();
  // Some libraries record one publish as two spans, one inside the other.
  const markWithOuter = (publish: Span | undefined): void => {
    for (; publish !== undefined && !consumed.has(publish); publish = publishes.get(publish.parent!))
      consumed.add(publish);
  };
  for (const span of spans) {
    const parent = publishes.get(span.parent!);
    if (parent && (span.kind === 'consumer' || !isSameProcess(parent.process, span.process))) markWithOuter(parent);
    for (const { id } of span.links) markWithOuter(publishes.get(id));
  }
  for (const publish of publishes.values()) if (consumed.has(publishes.get(publish.parent!)!)) consumed.add(publish);
  return ofMessages.map((span) => {
    const { system = '', name = span.name } = factsOf(span).message ?? {};
    return {
      span,
      broker: system,
      name,
      isPublish: isPublish(span),
      isConsumed: !isPublish(span) || consumed.has(span),
    };
  });
}
