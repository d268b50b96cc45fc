/** The spans that a finding or a row of the time table selects. */
import type { ConcurrentRow, Explanation, Finding, TimeRow } from './explanation';
import { findingKind, isHandledCancellation } from './finding-kinds';
import { isInFocus } from './focus';
import { operationKey } from './operation';

/** A row of the time table dominates a request from this share of its duration. */
export const DOMINANT_SHARE = 0.5;
/** A report does not open at a repeat with a smaller share of the request. */
const MIN_REPEAT_SHARE = 0.1;

/** A step describes a row of the span tree. `late` is the end of work that outlasts its call. */
export interface SpanStep {
  readonly row: number;
  readonly phase: 'whole' | 'start' | 'end' | 'late';
  /** Set if the step folds other rows than the members of one group. `row` is then the first of them. */
  readonly repetition?: Repetition;
}

/** Sibling rows that are one step: equal operations, or the rounds of a sequence of operations. */
export interface Repetition {
  /** In order of their start. */
  readonly members: readonly number[];
  /** For a sequence: the members at each of its positions, and how often it repeats. */
  readonly sequence?: { readonly positions: readonly (readonly number[])[]; readonly rounds: number };
}

export interface SpanSelection {
  /** The selected spans. The side area describes the first one. */
  readonly spans: readonly number[];
  /** Index of the selected finding. */
  readonly finding?: number;
  /** Index of the selected row of the time table. See `timeRows` for their order. */
  readonly row?: number;
  /** The step that has these spans. The spans alone cannot tell a group from its first member, or a start from an end. */
  readonly step?: SpanStep;
  /** Set for a step in the diagram of several requests, which has no rows. */
  readonly isStep?: true;
  /** Set if the user clicked the step's row, and so asked for its attributes. */
  readonly isClicked?: boolean;
  /** Set if the view made the selection while it followed the newest received trace. */
  readonly isAutomatic?: true;
}

export function findingSelection(explanation: Explanation, finding: number): SpanSelection {
  const { spans } = explanation.findings[finding]!;
  return { spans: explanation.focus ? spans.filter((span) => isInFocus(explanation, span)) : spans, finding };
}

/** Selects the spans on the critical path that contribute to a row, the largest contributor first. */
export function rowSelection(explanation: Explanation, row: number): SpanSelection {
  const { time, path, spans } = explanation;
  const entry = timeRows(explanation)[row]!;
  if ('spans' in entry) return { spans: entry.spans, row };
  const { span: largest } = entry;
  if (entry.wait === 'retry') return { spans: spans.retries.find((attempts) => attempts.includes(largest))!, row };
  const key = operationKey(spans, largest);
  const selected = new Set([largest]);
  for (const span of row < time.length ? path.span : []) if (operationKey(spans, span) === key) selected.add(span);
  return { spans: [...selected], row };
}

/** Returns the rows of the critical path, of the later work, and of the concurrent work. */
export function timeRows({ time, after, concurrent }: Explanation): readonly (TimeRow | ConcurrentRow)[] {
  return [...time, ...(after?.time ?? []), ...concurrent, ...(after?.concurrent ?? [])];
}

/** Returns the selection of the first screen: the first finding, else the first row of the time table. */
export function initialSelection(explanation: Explanation): SpanSelection {
  if (opensOnFinding(explanation)) return findingSelection(explanation, 0);
  return explanation.time.length > 0 ? rowSelection(explanation, 0) : { spans: [explanation.root] };
}

/** Returns false without findings, and if the first one is minor and unrelated spans dominate the request. */
export function opensOnFinding({ findings, time: [slowest], summary, spans }: Explanation): boolean {
  const [finding] = findings;
  if (finding === undefined || isHandledCancellation(finding)) return false;
  if (slowest === undefined || !isMinor(finding, findings)) return true;
  if (finding.kind === 'repeated' && finding.us < summary.us * MIN_REPEAT_SHARE) return false;
  if (slowest.us < summary.us * DOMINANT_SHARE || slowest.us <= finding.us) return true;
  const ancestors = new Set<number>();
  for (let span = slowest.span; span >= 0; span = spans.parent[span]!) ancestors.add(span);
  return finding.spans.some((span) => ancestors.has(span));
}

/** A minor finding costs only time, or fails nothing. A handled error is not minor if a job has failed too. */
function isMinor(finding: Finding, all: readonly Finding[]): boolean {
  if (finding.kind === 'failure')
    return finding.succeededRequest !== undefined && all.every((each) => each.kind !== 'failure' || each.isHandled);
  if (finding.kind === 'recorded') return !finding.leads;
  return findingKind(finding).costsOnlyTime || (finding.kind === 'retry' && finding.ok);
}
