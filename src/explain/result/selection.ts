/** The spans that a finding or a row of the time table selects. */
import type { Explanation } from './explanation';

export interface SpanSelection {
  /** The selected spans. The side area describes the first one. */
  readonly spans: readonly number[];
  /** Index of the selected finding. */
  readonly finding?: number;
  /** Index of the selected row of the time table. */
  readonly row?: number;
}

export function findingSelection({ findings }: Explanation, finding: number): SpanSelection {
  return { spans: findings[finding]!.spans, finding };
}

/** Selects the spans on the critical path that contribute to a row, the largest contributor first. */
export function rowSelection({ time, path, spans }: Explanation, row: number): SpanSelection {
  const { span: largest } = time[row]!;
  const selected = new Set([largest]);
  for (const span of path.span)
    if (spans.name[span] === spans.name[largest] && spans.service[span] === spans.service[largest]) selected.add(span);
  return { spans: [...selected], row };
}

/** Returns the selection of the first screen: the first finding, else the first row of the time table. */
export function initialSelection(explanation: Explanation): SpanSelection {
  if (explanation.findings.length > 0) return findingSelection(explanation, 0);
  return explanation.time.length > 0 ? rowSelection(explanation, 0) : { spans: [explanation.root] };
}
