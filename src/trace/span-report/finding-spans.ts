/** What a finding states about each of its spans. */
import type { Finding, RepeatedOperation, RetryFinding, SpanError, SpanTable } from './explanation';

interface FailedSpans {
  readonly spans: readonly number[];
  readonly error: SpanError;
}

export function errorsIn(finding: Finding): FailedSpans[] {
  const { spans } = finding;
  if (finding.kind === 'retry') return [{ spans: spans.slice(0, 1), error: finding.error }];
  if (finding.kind === 'recorded') return [{ spans, error: finding }];
  if (finding.kind !== 'failure') return [];
  return finding.spanErrors?.map((error, k) => ({ spans: [spans[k]!], error })) ?? [{ spans, error: finding }];
}

/** Returns the lists of spans that the sentence of a finding names. The writes that it is about come first. */
export function spansNamedBy(finding: Finding): (readonly number[])[] {
  const { spans, operations = [] } = finding;
  const write = finding.kind === 'late' || finding.kind === 'duplicate' ? finding.write : undefined;
  const writes = operations.length > 0 || write === undefined ? operations : [write];
  return [...writes.map((each) => each.spans), spans];
}

interface NumberedAttempt {
  readonly span: number;
  readonly number: number;
  readonly count: number;
  readonly noun: 'attempt' | 'delivery';
}

/** Returns the attempts of the retried call, and those of each retry inside it. A delivery has the number of its message. */
export function numberedAttempts({ spans, nested, delivery, queued }: RetryFinding): NumberedAttempt[] {
  const attempts = (chain: readonly number[]): NumberedAttempt[] =>
    chain.map((span, k) => ({ span, number: k + 1, count: chain.length, noun: 'attempt' }));
  const own =
    delivery === undefined || queued === undefined
      ? attempts(spans)
      : spans.map((span, k): NumberedAttempt => ({
          span,
          number: queued.numbers[k]!,
          count: queued.delivered,
          noun: 'delivery',
        }));
  return [...own, ...nested.flatMap(({ chains }) => chains.flatMap(attempts))];
}

/** Includes the undone runs. The finding has the order of the attempts, but the first attempt may write last. */
export function runsInOrder({ start }: SpanTable, { runs, undone }: RepeatedOperation): number[] {
  return [...runs, ...undone].sort((a, b) => start[a]! - start[b]!);
}

/** Returns the run that has the verdict: the last one that was not undone. */
export function lastKeptRun(spans: SpanTable, operation: RepeatedOperation): number {
  return runsInOrder(spans, { ...operation, undone: [] }).at(-1)!;
}
