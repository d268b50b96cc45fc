/** Pairs the spans at the two ends of a call or message: client with server, and producer with consumer. */
import { factsOf } from './facts/read-facts';
import { addTo } from '../base/structures/collections';
import { enclosingTarget } from './enclosing-links';
import type { Lanes } from './lanes';
import { isEnqueue } from './queues';
import type { Span, SpanIds } from './span';
import { SPAN_LIMITS } from '../trace/span-report/limits';

const SLICE = 10_000;

export interface SpanPairs {
  /**
   * The parent of each span, or -1. If two spans share the parent id, the one on the same lane wins, else the server.
   * A span without a parent id is the child of a link target that waited for it.
   */
  readonly parents: Int32Array;
  /** The server spans of each client span. There are several if an RPC span covers its retries. */
  readonly servers: ReadonlyMap<number, readonly number[]>;
  /** The producer spans of each consumer span; -1 for a producer that is not in the file. */
  readonly producers: ReadonlyMap<number, readonly number[]>;
  /** For each consumer that processes a polled message: the poll and the producer. */
  readonly polled: ReadonlyMap<number, { readonly poll: number; readonly producer: number }>;
  /** For a message that was created before it was sent: maps its producer span to the client span that sent it. */
  readonly sentBy: ReadonlyMap<number, number>;
  /** The server spans whose client span is their sibling, which is a guess by time. */
  readonly siblingServers: readonly number[];
  /** True if such a server span has too many sibling calls for that guess. */
  readonly skipsSiblings: boolean;
  /** 1 for each span that is part of a pair. */
  readonly paired: Uint8Array;
}

/** `isLinkedSend` selects the client spans that count as the producer of a consumer that links to them. */
export function* pairSpans(
  spans: readonly Span[],
  ids: SpanIds,
  { of: lane }: Lanes,
  isLinkedSend: (call: Span) => boolean = isEnqueue,
): Generator<void, SpanPairs> {
  const parents = new Int32Array(spans.length).fill(-1);
  const servers = new Map<number, number[]>();
  const producers = new Map<number, number[]>();
  const polled = new Map<number, { readonly poll: number; readonly producer: number }>();
  const sentBy = new Map<number, number>();
  const paired = new Uint8Array(spans.length);
  /** Maps a producer's ids to the poll that received its message. */
  const pollOf = new Map<string, number>();
  const spansWithLinks: number[] = [];

  for (let i = 0; i < spans.length; i++) {
    const span = spans[i]!;
    if (i % SLICE === SLICE - 1) yield;
    parents[i] = parentOf(i);
    if (span.links.length > 0) spansWithLinks.push(i);
    if (span.kind === 'server' && span.isTriggered !== true) {
      const client = clientOf(span);
      if (client !== undefined) addPair(servers, client, i);
    } else if (span.kind === 'consumer') {
      const producer = producerOf(span);
      if (producer !== undefined) addPair(producers, i, producer);
    }
  }
  const siblingServers: number[] = [];
  const { calls, skipsSiblings } = siblingCalls(spans, parents, paired, lane);
  for (const [server, client] of calls) {
    parents[server] = client;
    addPair(servers, client, server);
    siblingServers.push(server);
  }
  for (const i of spansWithLinks)
    if (parents[i]! < 0 && !isPoll(spans[i]!)) parents[i] = enclosingTarget(spans, ids, i);
  // A child on another lane received the call, even if it is not marked as a server.
  for (let i = 0; i < spans.length; i++) {
    const parent = parents[i]!;
    if (parent < 0 || spans[i]!.isTriggered === true) continue;
    if (lane[parent] !== lane[i] && spans[parent]!.kind === 'client') paired[parent] = 1;
  }
  // Handle polls first, because the spans that process their messages may precede them in the file.
  for (const i of spansWithLinks) {
    if (isSend(spans[i]!)) linkSend(i);
    else if (isPoll(spans[i]!)) linkPoll(i);
  }
  for (const i of spansWithLinks) if (spans[i]!.kind === 'consumer' && !isPoll(spans[i]!)) linkConsumer(i);
  return { parents, servers, producers, polled, sentBy, siblingServers, skipsSiblings, paired };

  /** Returns the client span with the same id as a server span, or else its parent. */
  function clientOf({ trace, id, parent }: Span): number | undefined {
    const sharingId = findSpan(trace, id, 'client');
    if (sharingId !== undefined || parent === undefined) return sharingId;
    // A client span that shares its id with a server span already has its other end.
    return findSpan(trace, parent, 'server') === undefined ? findSpan(trace, parent, 'client') : undefined;
  }

  /** Returns the producer span with the same id as a consumer span, or else its parent. */
  function producerOf({ trace, id, parent }: Span): number | undefined {
    return findSpan(trace, id, 'producer') ?? (parent === undefined ? undefined : findSpan(trace, parent, 'producer'));
  }

  function linkSend(send: number): void {
    for (const { trace, id } of spans[send]!.links) {
      const producer = findSpan(trace, id, 'producer');
      if (producer === undefined) continue;
      sentBy.set(producer, send);
      paired[send] = 1;
    }
  }

  function linkPoll(poll: number): void {
    for (const { trace, id } of spans[poll]!.links) {
      pollOf.set(`${trace} ${id}`, poll);
      addPair(producers, poll, findSpan(trace, id, 'producer') ?? -1);
    }
  }

  function linkConsumer(consumer: number): void {
    const known = new Set(producers.get(consumer));
    for (const { trace, id } of spans[consumer]!.links) {
      const poll = pollOf.size === 0 ? undefined : pollOf.get(`${trace} ${id}`);
      const producer = findSpan(trace, id, 'producer') ?? findEnqueue(trace, id);
      if (poll !== undefined) polled.set(consumer, { poll, producer: producer ?? -1 });
      else if (producer !== undefined && known.size < known.add(producer).size) addPair(producers, consumer, producer);
    }
  }

  /** Several vendors record a send as a call to the queue. */
  function findEnqueue(trace: string, id: string): number | undefined {
    const call = findSpan(trace, id, 'client');
    return call !== undefined && isLinkedSend(spans[call]!) ? call : undefined;
  }

  function addPair(into: Map<number, number[]>, key: number, value: number): void {
    const list = into.get(key);
    if (list === undefined) into.set(key, [value]);
    else list.push(value);
    paired[key] = 1;
    if (value >= 0) paired[value] = 1;
  }

  function findSpan(trace: string, id: string, kind: Span['kind']): number | undefined {
    for (let at = ids.first(trace, id); at >= 0; at = ids.next(at)) if (spans[at]!.kind === kind) return at;
    return undefined;
  }

  function parentOf(i: number): number {
    const { trace, parent } = spans[i]!;
    if (parent === undefined) return -1;
    const first = ids.first(trace, parent);
    if (first < 0 || ids.next(first) < 0) return first === i ? -1 : first;
    let best = -1;
    let bestRank = -1;
    for (let at = first; at >= 0; at = ids.next(at)) {
      const { kind } = spans[at]!;
      const rank = lane[at] === lane[i] ? (kind === 'client' ? 2 : 3) : kind === 'server' ? 1 : 0;
      if (at !== i && rank > bestRank) [best, bestRank] = [at, rank];
    }
    return best;
  }
}

/**
 * A caller that passes on the context of its parent span makes the server span a sibling of the client span. Returns
 * each such server span with the only childless client sibling that contains it.
 */
function siblingCalls(
  spans: readonly Span[],
  parents: Int32Array,
  paired: Uint8Array,
  lane: ArrayLike<number>,
): { readonly calls: [number, number][]; readonly skipsSiblings: boolean } {
  const servers = spans.flatMap(({ kind, isTriggered }, i) =>
    kind === 'server' && isTriggered !== true && paired[i] === 0 && parents[i]! >= 0 ? [i] : [],
  );
  if (servers.length === 0) return { calls: [], skipsSiblings: false };
  const hasChildren = new Set(parents);
  const clients = new Map<number, number[]>();
  for (const [i, span] of spans.entries()) {
    const isRequest = span.kind === 'client' && !isEnqueue(span) && factsOf(span).db?.system === undefined;
    if (isRequest && paired[i] === 0 && !hasChildren.has(i)) addTo(clients, parents[i]!, i);
  }
  const hasTooMany = (server: number): boolean =>
    (clients.get(parents[server]!)?.length ?? 0) > SPAN_LIMITS.siblingCalls;
  const calls = servers.flatMap((server): [number, number][] => {
    const { start = NaN, end = NaN } = spans[server]!;
    const siblings = clients.get(parents[server]!) ?? [];
    const around = (hasTooMany(server) ? [] : siblings).filter(
      (client) => lane[client] !== lane[server] && spans[client]!.start! <= start && end <= spans[client]!.end!,
    );
    return around.length === 1 ? [[server, around[0]!]] : [];
  });
  return { calls, skipsSiblings: servers.some(hasTooMany) };
}

/** Returns whether a client span sends messages that were created before it. */
function isSend(span: Span): boolean {
  const operation = factsOf(span).message?.operation;
  return span.kind === 'client' && (operation === 'send' || operation === 'publish');
}

/** Returns whether a span polls for a batch of messages. Older files give such a span the kind `consumer`. */
export function isPoll(span: Span): boolean {
  const { kind, links } = span;
  return (
    links.length > 0 && (kind === 'client' || kind === 'consumer') && factsOf(span).message?.operation === 'receive'
  );
}
