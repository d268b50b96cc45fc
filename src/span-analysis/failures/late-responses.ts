/** Finds the server spans whose work succeeded after their caller had given up. */
import { SLICE } from '../../base/job';
import { outcomeOf } from '../../spans/outcome';
import { SPAN_FLAG, SPAN_ROLE } from '../../trace/span-report/explanation';
import { TOLERANCE_NS, hasFlag } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';

/** Returns the late server spans, and sets the flag `late` in the graph. */
export function* lateServersOf(graph: SpanGraph, hasCompleted: (span: number) => boolean): Generator<void, number[]> {
  const { parent, role, flags, end, outcomes } = graph;
  const late: number[] = [];
  for (let n = 0; n < graph.sequence.length; n++) {
    if (n % SLICE === SLICE - 1) yield;
    const i = graph.sequence[n]!;
    if (role[i] !== SPAN_ROLE.server || !hasCallerGivenUp(graph, i) || !hasCompleted(i)) continue;
    const last = outcomes.lastWork(i);
    // A span that ends at the disconnect does not show when its handler finished.
    if (end[last]! - end[parent[i]!]! <= TOLERANCE_NS || (last === i && outcomes.sentNoResponse(i))) continue;
    flags[i]! |= SPAN_FLAG.late;
    late.push(i);
  }
  return late;
}

/** Returns whether the caller of a server span ended without its response. */
export function hasCallerGivenUp(graph: SpanGraph, server: number): boolean {
  const { spans, parent, role, service, flags } = graph;
  const caller = parent[server]!;
  if (role[caller] === SPAN_ROLE.client) return hasFlag(graph, caller, SPAN_FLAG.abandoned);
  // Some programs record a call as an internal span.
  return (
    role[caller] === SPAN_ROLE.internal &&
    service[caller] !== service[server] &&
    (flags[caller]! & (SPAN_FLAG.failed | SPAN_FLAG.noEnd)) === SPAN_FLAG.failed &&
    outcomeOf(spans[caller]!) !== 'answered'
  );
}
