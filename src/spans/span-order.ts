/**
 * Orders spans by their own data. The analysis visits them in this order, so that the order of a file decides no tie.
 * Their indexes stay those of the file, because a view keeps them while more spans arrive.
 */
import { sortSpans } from '../trace/span-report/sort-spans';
import type { Span } from './span';

/** Returns the indexes of the spans in order of their start. */
export function* spanSequence(spans: readonly Span[]): Generator<void, Int32Array> {
  const starts = new Float64Array(spans.length);
  const indexes = new Array<number>(spans.length);
  for (let span = 0; span < spans.length; span++) starts[(indexes[span] = span)] = spans[span]!.start ?? 0;
  const sequence = new Int32Array(yield* sortSpans(indexes, (span) => starts[span]!));
  for (let from = 0, to = 1; from < sequence.length; from = to++) {
    while (to < sequence.length && starts[sequence[to]!] === starts[sequence[from]!]) to++;
    if (to - from > 1) sequence.subarray(from, to).sort((a, b) => compareTiedSpans(spans[a]!, spans[b]!));
  }
  return sequence;
}

/** Compares spans with one start. If they ran in sequence and their starts are rounded, the longest one ran last. */
export function compareTiedSpans(a: Span, b: Span): number {
  const byEnd = (a.end ?? Number.MAX_VALUE) - (b.end ?? Number.MAX_VALUE);
  return byEnd || compareTexts(a.id, b.id) || compareTexts(a.trace, b.trace) || compareTexts(a.kind, b.kind);
}

export function compareTexts(a: string, b: string): number {
  return a < b ? -1 : Number(a > b);
}

/** Of two spans with one start, the longer one encloses the other. The trace of a request precedes its consumers. */
export function isBetterRoot(span: Span, other: Span): boolean {
  const [start, otherStart] = [span.start ?? Infinity, other.start ?? Infinity];
  if (start !== otherStart) return start < otherStart;
  if (span.trace !== other.trace) return false;
  return span.end === other.end ? compareTiedSpans(span, other) < 0 : compareTiedSpans(span, other) > 0;
}
