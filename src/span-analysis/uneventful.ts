/**
 * Most requests of a recording have no finding, which their spans show without a graph. Each rule of the report says
 * what it needs at least. If no rule can apply, the root span gives the summary that the analysis would give.
 */
import { factsOf } from '../spans/facts/read-facts';
import { generalName } from '../spans/general-name';
import { isSameProcess } from '../spans/span';
import type { Log, Span } from '../spans/span';
import { httpName } from '../spans/span-name';
import { readSql } from '../spans/sql/query';
import type { TraceSummary } from '../trace/span-report/explanation';
import { hasErrorRecord } from './failures/recorded-errors';
import { isDocumentQuery, routeLabel, rpcLabel } from './graph/operation-labels';
import { hasSucceededAlone } from './graph/span-graph';
import { mayRepeatCalls, mayWaitForPool } from './repeats/repeated-calls';
import { summaryOf } from './summary';
import { mayRunTwice } from './writes/duplicates';
import { messageLabel } from '../spans/message-label';

/** Returns undefined if the trace needs the analysis. */
export function uneventfulSummary(spans: readonly Span[], root: Span, logs: readonly Log[]): TraceSummary | undefined {
  if (!isWholeRequest(root, spans) || mayHaveFinding(spans, logs)) return undefined;
  const named = rootNameOf(root, spans);
  return named && summaryOf(spans, root, named);
}

function mayHaveFinding(spans: readonly Span[], logs: readonly Log[]): boolean {
  return (
    !spans.every(hasSucceededAlone) ||
    hasErrorRecord(spans, logs) ||
    spans.some(mayWaitForPool) ||
    mayRepeatCalls(spans) ||
    mayRunTwice(spans)
  );
}

/** A root that is no server takes its time from the work that outlasts it, and a call takes its name from its server. */
function isWholeRequest(root: Span, spans: readonly Span[]): boolean {
  if (root.parent !== undefined || root.links.length > 0 || root.start === undefined) return false;
  const isInside = ({ kind, process, start, end }: Span): boolean =>
    kind !== 'server' && isSameProcess(process, root.process) && Math.max(start!, end!) <= root.end!;
  return root.kind === 'server' || spans.every(isInside);
}

/** Returns undefined if only the graph has the label of the root. */
function rootNameOf(root: Span, spans: readonly Span[]): Pick<TraceSummary, 'name' | 'label'> | undefined {
  const facts = factsOf(root);
  const { query, system = '', acquiredAt } = facts.db ?? {};
  if (facts.agent !== undefined || acquiredAt !== undefined || isDocumentQuery(query ?? '')) return undefined;
  const name = nameOf(root);
  const method = query === undefined ? rpcLabel(name, facts) : undefined;
  // The label of an RPC depends on the other services that have its method.
  const hasSameMethod = (span: Span): boolean => nameOf(span) !== name && nameOf(span).endsWith(`/${method}`);
  if (method !== undefined && (root.kind !== 'server' || spans.some(hasSameMethod))) return undefined;
  const label =
    messageLabel(root, name) ?? routeLabel(name) ?? (query === undefined ? method : readSql(name, system).label);
  return label === undefined ? { name } : { name, label };
}

function nameOf(span: Span): string {
  return generalName(httpName(span) ?? span.name, span);
}
