/** Finds out whether a statement or a stack trace of a trace is too long to be read completely. */
import { inRanges } from '../base/job';
import { exceedsQueryLimit } from './general-name';
import type { LinkedSpans } from './link-spans';
import type { SpanLimit } from '../trace/span-report/limits';
import { stackIn } from '../trace/stacks/recorded-locations';
import { exceedsStackLimit } from '../trace/stacks/stack';
import type { PlainObject } from '../trace/trace';

export function* textLimitsOf({ spans, facts, logs }: LinkedSpans): Generator<void, Set<SpanLimit>> {
  const limits = new Set<SpanLimit>();
  const checkStack = ({ fields }: { readonly fields: PlainObject }): void => {
    if (exceedsStackLimit(stackIn(fields) ?? '')) limits.add('stack');
  };
  const queries = new Set<string>();
  yield* inRanges(spans.length, (from, to) => {
    for (let span = from; span < to; span++) {
      const { db, result } = facts[span]!;
      const isNewQuery = db?.query !== undefined && queries.size < queries.add(db.query).size;
      if (isNewQuery && exceedsQueryLimit(db.query, db.system ?? '')) limits.add('statement');
      const { notes, errorRecords, attributes } = spans[span]!;
      notes.forEach(checkStack);
      errorRecords?.forEach(checkStack);
      if (result.hasFailed) checkStack({ fields: attributes });
    }
  });
  yield* inRanges(logs.length, (from, to) => logs.slice(from, to).forEach(checkStack));
  return limits;
}
