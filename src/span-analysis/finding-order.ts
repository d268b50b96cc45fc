/** Orders the findings of a trace. The report opens at the first one. */
import { SPAN_FLAG, SPAN_ROLE } from '../trace/span-report/explanation';
import type { Finding } from '../trace/span-report/explanation';
import { findingKind, rankOf } from '../trace/span-report/finding-kinds';
import { DOMINANT_SHARE } from '../trace/span-report/selection';
import { TOLERANCE_NS, hasFlag } from './graph/span-graph';
import type { SpanGraph } from './graph/span-graph';

/** A handled error yields to a repeat or a pool wait that dominates the request. */
export function inOrderOfImportance(findings: readonly Finding[], requestUs: number): Finding[] {
  const hasOnlyCallers = (finding: Finding): number =>
    Number(finding.kind === 'failure' && finding.callers !== undefined);
  const sorted = findings.toSorted(
    (a, b) => rankOf(a) - rankOf(b) || hasOnlyCallers(a) - hasOnlyCallers(b) || b.us - a.us,
  );
  const next = sorted.findIndex((finding) => finding.kind !== 'failure' || !finding.isHandled);
  const rival = sorted[next];
  const isDominant = rival !== undefined && findingKind(rival).costsOnlyTime && rival.us >= requestUs * DOMINANT_SHARE;
  return isDominant ? [rival, ...sorted.toSpliced(next, 1)] : sorted;
}

/** A request that succeeded has not handled the failure of a later job. */
export function isHandledFailure(graph: SpanGraph, failed: readonly number[]): boolean {
  const { root, scope, role, end } = graph;
  if (!hasFlag(graph, root, SPAN_FLAG.succeeded)) return false;
  const isJob = (span: number): boolean => span !== root && role[span] === SPAN_ROLE.consumer;
  return failed.every((span) => end[span]! <= end[root]! + TOLERANCE_NS && !isJob(span) && !isJob(scope[span]!));
}
