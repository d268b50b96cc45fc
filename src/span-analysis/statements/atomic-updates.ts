/** Recognizes the updates that cannot cause a lost update, whatever their request has read before. */
import { factsOf } from '../../spans/facts/read-facts';
import { generalQuery } from '../../spans/general-name';
import type { Span } from '../../spans/span';
import { statementsOf } from './statements';

/** Returns whether a call writes, and each of its writes is a compare-and-set or computes its values in the database. */
export function isAtomicUpdate(call: Span): boolean {
  const { query, system, operation } = factsOf(call).db ?? {};
  if (query === undefined) return false;
  const writes = statementsOf({ text: generalQuery(query, system), system, operation }).filter(
    ({ repetition }) => repetition,
  );
  return writes.length > 0 && writes.every(({ isAtomic }) => isAtomic === true);
}
