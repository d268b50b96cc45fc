/** Finds the spans that publish a message. Several spans may record one publish, and then one of them stands for it. */
import { addTo } from '../../base/structures/collections';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import { hasFlag, spansWith } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';

export interface Publishes {
  /** In order of their recorded start. A span that only sends the messages of other publishes is none. */
  readonly spans: readonly number[];
  /** Returns the publish that a span records, or -1. */
  recordedBy(span: number): number;
  /** Returns the other spans that record a publish. */
  secondRecordsOf(publish: number): readonly number[];
  /** Returns whether a publish says that it sends several messages. */
  isBatch(publish: number): boolean;
}

export function findPublishes(graph: SpanGraph): Publishes {
  const { facts, parent, service } = graph;
  const isSend = (span: number): boolean =>
    hasFlag(graph, span, SPAN_FLAG.enqueue) && facts[span]!.message?.isSettlement !== true;
  const sends = spansWith(graph, SPAN_FLAG.enqueue).filter(isSend);
  const innerSends = new Map<number, number[]>();
  for (const send of sends)
    if (isSend(parent[send]!) && service[parent[send]!] === service[send]) addTo(innerSends, parent[send]!, send);
  const sameAs = new Map<number, number>();
  const carriers = new Set<number>();
  for (const send of graph.order.filter(isSend)) {
    // A library and its transport may each record the publish. The outer span knows the task.
    const inner = innerSends.get(send) ?? [];
    if (inner.length === 1) sameAs.set(inner[0]!, sameAs.get(send) ?? send);
    // A message may get its context from a span of its own, to which the span that sends it links.
    const created = createdFor(send).filter((span) => parent[span] !== send && span !== parent[send]);
    if (inner.length > 1 || created.length > 1) carriers.add(send);
    else if (created.length === 1 && !sameAs.has(send)) sameAs.set(send, created[0]!);
  }
  const secondRecords = new Map<number, number[]>();
  for (const [send, publish] of sameAs) addTo(secondRecords, publish, send);
  return {
    secondRecordsOf: (publish) => secondRecords.get(publish) ?? [],
    spans: sends.filter((send) => !sameAs.has(send) && !carriers.has(send)),
    recordedBy: (span) => (isSend(span) ? (sameAs.get(span) ?? span) : -1),
    isBatch: (publish) => carriers.has(publish) || facts[publish]!.isBatch,
  };

  function createdFor(send: number): number[] {
    const { kind, links } = graph.spans[send]!;
    const targets = links.map(({ trace, id }) => graph.ids.first(trace, id));
    const isCreation = (span: number): boolean =>
      span !== send &&
      service[span] === service[send] &&
      (kind === 'client' ? graph.spans[span]!.kind === 'producer' : facts[span]!.message?.operation === 'create');
    return targets.filter((span) => isCreation(span) && isSend(span));
  }
}
