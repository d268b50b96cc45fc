/**
 * Finds the operation that rules out the result of one that cannot be linearized.
 *
 *     alice  |------------ write(1) ------------|
 *     bob       |- read → 1 -|
 *     carol                     |- read → 0 -|
 *
 * carol's read may return 0 during the write. It conflicts with bob's read, because it would be legal if it overlapped
 * that read.
 */
import { firstWhere } from '../base/structures/binary-search';
import { deepEqual } from '../base/plain';
import { check } from './check';
import type { CheckOptions } from './check';
import type { History, HistoryOperation } from './history';
import { historyPrefix } from './object';
import { SPECIFICATIONS } from './specification';

export interface Conflict {
  readonly operation: HistoryOperation;
  /** `order`: it has returned before the other starts. `effect`: the result would be legal without it. */
  readonly by: 'order' | 'effect';
}

/** Max number of operations that are removed in turn. */
const MAX_REMOVED = 8;

/** Returns undefined if no single operation explains the violation, or if the checks reach their limit. */
export function findConflict(
  history: History,
  unplaced: HistoryOperation,
  options: CheckOptions,
): Conflict | undefined {
  const sameObject = history.filter(({ key }) => deepEqual(key ?? null, unplaced.key ?? null));
  const prefix = historyPrefix(sameObject, unplaced);
  const latestFirst = prefix
    .filter(({ status, returned }) => status === 'ok' && returned >= 0 && returned < unplaced.returned)
    .sort((a, b) => b.returned - a.returned);
  const verdictOf = (changed: History): string => check(changed, { ...options, verdictOnly: true }).verdict;

  // The checker enforces each client's program order, so the moved operation keeps its client only if the specification
  // needs it.
  const client = SPECIFICATIONS[options.specification].byClient?.includes(unplaced.f) ? unplaced.client : '';
  const overlapping = ({ returned }: HistoryOperation): History =>
    prefix.map((each) => (each.invoke === unplaced.invoke ? { ...each, client, began: returned } : each));
  const predecessors = latestFirst.filter(({ returned }) => returned < unplaced.invoke);
  const index = firstWhere(
    0,
    predecessors.length,
    (k) => verdictOf(overlapping(predecessors[k]!)) !== 'not-linearizable',
  );
  const predecessor = predecessors[index];
  if (predecessor !== undefined) {
    if (verdictOf(overlapping(predecessor)) !== 'linearizable') return undefined;
    const reader = predecessors.slice(0, index).find((each) => hasRead(each, predecessor));
    return { operation: reader ?? predecessor, by: 'order' };
  }

  const rival = latestFirst
    .slice(0, MAX_REMOVED)
    .find((removed) => verdictOf(prefix.filter((each) => each !== removed)) === 'linearizable');
  return rival && { operation: rival, by: 'effect' };
}

/** A read that has returned the value of a write rules out the older values too, and it is the later evidence. */
function hasRead({ f, result }: HistoryOperation, write: HistoryOperation): boolean {
  const isWrite = write.f === 'write' || write.f === 'put';
  return isWrite && (f === 'read' || f === 'get') && deepEqual(result ?? null, write.value ?? null);
}
