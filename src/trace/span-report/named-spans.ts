/** The spans that a report names, which the story and the pictures must show. */
import type { Explanation, TimeRow } from './explanation';
import { LARGE_SHARE } from './time-table';
import { findingKind } from './finding-kinds';

/** Returns the rows of the time tables and of the concurrent work that are large. */
export function largeRows({ summary, time, after, concurrent }: Explanation): TimeRow[] {
  const isLarge = (totalUs: number) => (row: TimeRow) => row.us > 0 && row.us >= totalUs * LARGE_SHARE;
  const later = after?.time.filter(isLarge(Math.min(after.us, summary.us))) ?? [];
  return [...time.filter(isLarge(summary.us)), ...concurrent, ...later, ...(after?.concurrent ?? [])];
}

/** Returns the spans of the failures, retries and pool waits, and the spans with a large time of their own. */
export function namedSpans(explanation: Explanation): Set<number> {
  const { findings, largeSpans } = explanation;
  const found = findings.filter((finding) => findingKind(finding).isAlwaysDrawn);
  return new Set([
    ...found.flatMap(({ spans }) => spans),
    ...largeRows(explanation).map(({ span }) => span),
    ...largeSpans,
  ]);
}

/** Returns the span whose error or operation the first finding states, or undefined without findings. */
export function firstFindingSpan({ findings: [first] }: Explanation): number | undefined {
  return first?.spans[0];
}
