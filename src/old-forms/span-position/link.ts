/**
 * Links the spans of the counted trace. It has fewer dialects than `linkSpans`, no triggered work, no cancelled calls and
 * no spans that end late, and it shifts a skewed clock to the middle of its range.
 */
import { callOutcomesOf } from '../../spans/call-outcomes';
import { clockBoundsOf } from '../../spans/clock-bounds';
import { DIALECTS } from '../../spans/facts/dialects';
import { readFacts, withFacts } from '../../spans/facts/read-facts';
import { vocabularyOf } from '../../spans/facts/vocabulary';
import { lanesOf } from '../../spans/lanes';
import type { Overhangs } from '../../spans/late-ends';
import { laneClocks, linkedTree, recordedParentIn } from '../../spans/link-spans';
import type { LinkOptions, LinkedSpans } from '../../spans/link-spans';
import type { Span } from '../../spans/span';
import { pairSpans } from '../../spans/span-pairs';
import { indexSpanIds } from '../../spans/trace-groups';

export function* linkCountedSpans(
  recorded: readonly Span[],
  { logs = [], byService = false }: LinkOptions,
): Generator<void, LinkedSpans> {
  const spans = withCountedFacts(recorded);
  const ids = yield* indexSpanIds(spans);
  const lanes = yield* lanesOf(spans, recordedParentIn(spans, ids), logs, byService);
  const pairs = yield* pairSpans(spans, ids, lanes, () => false);
  const { root, facts, tree } = linkedTree(spans, pairs);
  const overhangs: Overhangs = new Map();
  const { clocks, clockOffset } = laneClocks(yield* clockBoundsOf(spans, lanes, pairs, overhangs), lanes, 'middle');
  const outcomes = yield* callOutcomesOf(spans, pairs, tree, (span) => clockOffset(lanes.of[span]!), overhangs);
  return { spans, facts, logs, ids, lanes, pairs, root, tree, outcomes, overhangs, clocks, clockOffset, limits: [] };
}

/** Returns copies of the spans, which are read without the recent dialects. */
export function withCountedFacts(spans: readonly Span[]): Span[] {
  const vocabulary = vocabularyOf(DIALECTS.filter(({ isRecent }) => isRecent !== true));
  return spans.map((span) => withFacts({ ...span }, readFacts(span, vocabulary)));
}
