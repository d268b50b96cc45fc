/**
 * Finds the handlers that ran again after a failure, for one call or message. A workflow engine, a proxy or a message
 * bus retries without a new client span, so the attempts are equal, sequential children of one sender.
 */
import { addTo } from '../../base/structures/collections';
import { factsOf } from '../../spans/facts/read-facts';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import { childrenOf } from '../../trace/span-report/tree';
import { TOLERANCE_NS, hasFlag, nameKey, spansWith } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';

/** Returns the attempts of each handler, in order. */
export function rerunsOf(graph: SpanGraph): number[][] {
  const { spans, parent, firstChild, start } = graph;
  const hasSibling = (span: number): boolean => firstChild[parent[span]! + 1]! - firstChild[parent[span]!]! > 1;
  const failed = spansWith(graph, SPAN_FLAG.failed).filter((span) => hasSibling(span) && isHandler(graph, span));
  const byTask = new Map<string, number[]>();
  for (const sender of new Set(failed.map((span) => parent[span]!))) {
    for (const span of childrenOf(graph, sender)) {
      if (!isHandler(graph, span)) continue;
      const task = [sender, nameKey(graph, span), taskIdOf(graph, span), factsOf(spans[span]!).http?.path];
      addTo(byTask, task.join('\n'), span);
    }
  }
  return [...byTask.values()]
    .map((runs) => runs.sort((a, b) => start[a]! - start[b]!))
    .filter((runs) => runs.length > 1 && runs.slice(1).every((span, n) => isRerunOf(graph, span, runs[n]!)));
}

/** A consumer span is a delivery of its message instead. */
export function isHandler(graph: SpanGraph, span: number): boolean {
  const { parent, role, service } = graph;
  const sender = parent[span]!;
  if (role[sender] !== SPAN_ROLE.client && role[sender] !== SPAN_ROLE.producer) return false;
  if (hasFlag(graph, span, SPAN_FLAG.query | SPAN_FLAG.noStart)) return false;
  if (role[span] !== SPAN_ROLE.internal) return role[span] === SPAN_ROLE.server;
  return service[span] !== service[sender] || taskIdOf(graph, span) !== undefined;
}

export function taskIdOf(graph: SpanGraph, span: number): string | undefined {
  const { id, taskId } = graph.facts[span]!.message ?? {};
  return id ?? taskId;
}

function isRerunOf(graph: SpanGraph, span: number, previous: number): boolean {
  const { spans, parent, lane, start, end } = graph;
  const hasFailed = hasFlag(graph, previous, SPAN_FLAG.failed) && !hasFlag(graph, previous, SPAN_FLAG.noEnd);
  if (!hasFailed || start[span]! < end[previous]! - TOLERANCE_NS) return false;
  // Without an ID, the runs may handle the messages of a batch, or be the subscribers of a broadcast.
  return (
    taskIdOf(graph, span) !== undefined || (lane[span] === lane[previous] && !factsOf(spans[parent[span]!]!).isBatch)
  );
}
