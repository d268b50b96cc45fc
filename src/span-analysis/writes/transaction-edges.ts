/** Marks the statements that write, and those that start and end a transaction, so that a picture can select them. */
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import type { SpanGraph } from '../graph/span-graph';
import type { Statement } from '../statements/statement';
import { createStatementReader, isQuery } from './operations';

const EDGES: Partial<Record<Statement['kind'], number>> = {
  begin: SPAN_FLAG.begins,
  commit: SPAN_FLAG.commits,
  rollback: SPAN_FLAG.rollsBack,
};

/** A span with further statements is no edge, because it does other work too. */
export function markTransactionEdges(graph: SpanGraph): void {
  const statementsOf = createStatementReader(graph);
  const flagOfName = new Map<number, number>();
  for (let span = 0; span < graph.name.length; span++) {
    if (!isQuery(graph, span)) continue;
    if (!flagOfName.has(graph.name[span]!)) {
      const statements = statementsOf(span);
      const edge = statements.length === 1 ? (EDGES[statements[0]!.kind] ?? 0) : 0;
      const writes = statements.some(({ kind }) => kind === 'write' || kind === 'key-value');
      flagOfName.set(graph.name[span]!, writes ? SPAN_FLAG.writes : edge);
    }
    graph.flags[span]! |= flagOfName.get(graph.name[span]!)!;
  }
}
