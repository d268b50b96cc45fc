/**
 * Workload items that depend on their client's last read, through a condition or a computed argument.
 *
 * Such an item is deferred while that read is in progress, and so are the client's later items, which keeps their
 * order. The dependency is not part of any event, so a run has the same events as one with the resulting constants.
 */
import type { PlainObject } from '../base/plain';
import type { ReadCondition, WorkloadItem } from './api/spec';
import { RANK_WORKLOAD } from './queue';
import { release } from './state';
import type { LastRead, NodeState, WorldState } from './state';

type Decision =
  | { readonly do: 'invoke'; readonly args: PlainObject }
  | { readonly do: 'wait' }
  /** The condition is false. This is the client's own logic, so it has no event. */
  | { readonly do: 'skip' }
  /** The client has no usable result. */
  | { readonly do: 'refuse'; readonly reason: string };

export function dependsOnRead({ ifRead, readPlus }: WorkloadItem): boolean {
  return ifRead !== undefined || readPlus !== undefined;
}

/** Decides what a client does with a workload item that is due. `read` is undefined if the client has not read. */
export function decide(item: WorkloadItem, read: LastRead | undefined): Decision {
  if (!dependsOnRead(item)) return { do: 'invoke', args: item.args };
  if (read === 'pending') return { do: 'wait' };
  if (read === undefined) return { do: 'refuse', reason: `${item.client} has no result of a read` };
  if (read === 'failed') return { do: 'refuse', reason: `the read of ${item.client} has failed` };
  if (item.ifRead !== undefined && !satisfies(read, item.ifRead)) return { do: 'skip' };
  return computeArguments(item, read);
}

/** Records the end of the client's last read, and schedules the deferred items in their order. */
export function finishRead(world: WorldState, node: NodeState, result: LastRead): void {
  node.lastRead = result;
  for (const { entry, arrivedUs } of node.deferred) release(world, RANK_WORKLOAD, entry, arrivedUs);
  node.deferred = [];
}

function satisfies(values: readonly string[], { minRows = 0, maxRows = Infinity, minValue }: ReadCondition): boolean {
  if (values.length < minRows || values.length > maxRows) return false;
  return minValue === undefined || (sumOf(values) ?? -Infinity) >= minValue;
}

function computeArguments({ client, args, readPlus }: WorkloadItem, values: readonly string[]): Decision {
  if (readPlus === undefined) return { do: 'invoke', args };
  const base = values.length === 1 ? sumOf(values) : undefined;
  if (base === undefined) return { do: 'refuse', reason: `${client} has not read a single integer` };
  const value = base + readPlus.amount;
  // A model reads a leading minus sign as a decrement.
  if (value < 0) return { do: 'refuse', reason: `the new value ${value} is negative` };
  return { do: 'invoke', args: { ...args, [readPlus.argument]: String(value) } };
}

/** Returns undefined if a value is not an integer. */
function sumOf(values: readonly string[]): number | undefined {
  if (!values.every((value) => /^-?\d{1,15}$/.test(value))) return undefined;
  return values.reduce((sum, value) => sum + Number(value), 0);
}
