/**
 * Decides which publishes and receipts belong to one message. The evidence is an ID, a partition with an offset, or the
 * span of a publish that sends one message.
 */
import { SLICE } from '../../base/job';
import { addTo } from '../../base/structures/collections';
import type { MessageFacts } from '../../spans/facts/span-facts';
import type { SpanGraph } from '../graph/span-graph';
import type { Publishes } from './publishes';
import type { Receipt } from './receipts';

export interface MessageSpans {
  readonly publishes: Set<number>;
  readonly receipts: Receipt[];
}

/** A shorter ID, such as the number of a job, may be unique only in its queue. */
const MIN_GLOBAL_ID_CHARS = 16;

export function* groupByMessage(
  graph: SpanGraph,
  publishes: Publishes,
  receipts: readonly Receipt[],
): Generator<void, MessageSpans[]> {
  const sets = createDisjointSets();
  const several = publishesOfSeveral(graph, receipts);
  const isSingle = (publish: number): boolean =>
    publish >= 0 &&
    !several.has(publish) &&
    (!publishes.isBatch(publish) || graph.facts[publish]!.message?.id !== undefined);
  /** The publishes by their ID, for the consumers that do not continue their trace. */
  const byId = new Map<string, number[]>();
  for (const [n, publish] of publishes.spans.entries()) {
    if (n % SLICE === SLICE - 1) yield;
    const facts = graph.facts[publish]!.message;
    if (facts?.id === undefined || !isSingle(publish)) continue;
    addTo(byId, lookupKey(facts), publish);
    // Each publish has its own offset, so equal ones are placeholders.
    if (!facts.isOffset) sets.join(publish, scopedId(facts));
  }
  const keyed: { receipt: Receipt; key: Member }[] = [];
  for (const [n, recorded] of receipts.entries()) {
    if (n % SLICE === 0) yield;
    const { facts } = recorded;
    const [named, other] = (facts?.id !== undefined && recorded.publish < 0 && byId.get(lookupKey(facts))) || [];
    const receipt = named === undefined || other !== undefined ? recorded : { ...recorded, publish: named };
    const id = facts?.id === undefined ? undefined : scopedId(facts);
    const key = id ?? (isSingle(receipt.publish) ? receipt.publish : `receipt ${n}`);
    if (isSingle(receipt.publish)) sets.join(key, receipt.publish);
    keyed.push({ receipt, key });
  }
  const messages = new Map<Member, MessageSpans>();
  const messageAt = (member: Member): MessageSpans => {
    const key = sets.find(member);
    if (!messages.has(key)) messages.set(key, { publishes: new Set(), receipts: [] });
    return messages.get(key)!;
  };
  for (const [n, { receipt, key }] of keyed.entries()) {
    if (n % SLICE === 0) yield;
    const message = messageAt(key);
    message.receipts.push(receipt);
    if (receipt.publish >= 0) message.publishes.add(receipt.publish);
  }
  const received = new Set(keyed.map(({ receipt }) => receipt.publish));
  for (const publish of publishes.spans) if (!received.has(publish)) messageAt(publish).publishes.add(publish);
  return [...messages.values()];
}

/** Returns a text that is equal for the receipts of one handler, in one consumer group. */
export function consumerKey({ service, texts, name, facts }: SpanGraph, span: number): string {
  const { queue, group } = facts[span]!.message ?? {};
  return [service[span], texts[name[span]!], queue, group].join('\n');
}

/** Returns the publishes from which one consumer got different IDs. They sent a batch without saying so. */
function publishesOfSeveral(graph: SpanGraph, receipts: readonly Receipt[]): Set<number> {
  const firstIds = new Map<string, string>();
  const several = new Set<number>();
  const counts = new Int32Array(graph.spans.length);
  for (const { publish } of receipts) if (publish >= 0) counts[publish]!++;
  for (const { span, publish, facts } of receipts) {
    if (publish < 0 || counts[publish] === 1 || facts?.id === undefined) continue;
    const [key, id] = [`${publish} ${consumerKey(graph, span)}`, scopedId(facts)];
    if (!firstIds.has(key)) firstIds.set(key, id);
    else if (firstIds.get(key) !== id) several.add(publish);
  }
  return several;
}

/** A message that is forwarded to another queue may keep its ID, and is another message there. */
function scopedId({ queue = '', routingKey = '', partition = '', id = '', isOffset }: MessageFacts): string {
  return `${queue}\n${routingKey}\n${isOffset ? partition : ''}\n${id}`;
}

/** A producer may name its exchange, and a consumer its queue. */
function lookupKey(facts: MessageFacts): string {
  return !facts.isOffset && facts.id!.length >= MIN_GLOBAL_ID_CHARS ? facts.id! : scopedId(facts);
}

/** The span of a publish, or an ID. */
type Member = number | string;

function createDisjointSets(): { find(member: Member): Member; join(a: Member, b: Member): void } {
  const next = new Map<Member, Member>();
  const find = (member: Member): Member => {
    let at = member;
    for (let up = next.get(at); up !== undefined; up = next.get(at)) {
      next.set(at, next.get(up) ?? up);
      at = up;
    }
    return at;
  };
  return {
    find,
    join(a, b) {
      const [rootA, rootB] = [find(a), find(b)];
      if (rootA !== rootB) next.set(rootA, rootB);
    },
  };
}
