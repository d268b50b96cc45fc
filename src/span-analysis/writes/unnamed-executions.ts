/** Finds the writes that an execution may have run, if no span shows which of the prepared statements it has. */
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import { hasFlag } from '../graph/span-graph';
import type { SpanGraph } from '../graph/span-graph';
import { statementsOf } from '../statements/statements';
import type { Statement } from '../statements/statement';
import type { TimedQuery } from './transactions';
import { SPAN_LIMITS } from '../../trace/span-report/limits';

/**
 * Adds each write that was prepared before such an execution, at the time and with the response of that execution. Its
 * span is the one that prepared it. `queries` are in order.
 */
export function withPossibleWrites(graph: SpanGraph, queries: readonly TimedQuery[]): readonly TimedQuery[] {
  const { spans, facts, name, texts } = graph;
  const isUnnamed = (span: number): boolean =>
    facts[span]!.part === 'execute' && facts[span]!.db?.query === undefined && spans[span]!.links.length === 0;
  if (!queries.some(({ span }) => isUnnamed(span))) return queries;
  let prepared: { readonly span: number; readonly statement: Statement }[] = [];
  let omitsWrites = false;
  return queries.flatMap((query) => {
    const { span } = query;
    if (omitsWrites && isUnnamed(span)) graph.limits.add('preparedWrites');
    if (isUnnamed(span)) return [query, ...prepared.map((write) => ({ ...query, ...write, tie: undefined }))];
    if (facts[span]!.part === 'prepare' && !hasFlag(graph, span, SPAN_FLAG.failed)) {
      const writes = statementsOf({ text: texts[name[span]!]!, system: facts[span]!.db?.system })
        .filter(({ kind }) => kind === 'write')
        .map((statement) => ({ span, statement }));
      prepared = [...prepared.filter((each) => name[each.span] !== name[span]), ...writes];
      omitsWrites ||= prepared.length > SPAN_LIMITS.preparedWrites;
      prepared = prepared.slice(-SPAN_LIMITS.preparedWrites);
    }
    return query;
  });
}

/** Returns whether the span of a write only prepared it. */
export function isPossibleWrite({ facts }: SpanGraph, span: number): boolean {
  return facts[span]!.part === 'prepare';
}
