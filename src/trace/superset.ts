/**
 * Associates an execution of a sequence diagram with its superset: the same execution with the blocks that it skips.
 * Rules count their matches in the superset, so “the second Reply” is one message whether a block is skipped or not.
 * The superset has the notes of a block on the previous sender's lane, because stored rules count them there.
 */
import type { Trace } from './trace';

export interface Superset {
  readonly trace: Trace;
  /** For each event of the superset, the same event in the execution, or -1 if it is skipped. */
  readonly events: readonly number[];
  /** Returns the number of an execution that has a skipped event of the superset. */
  executionWith(event: number): number | undefined;
}

/** Returns undefined if the trace skips no block and moves no note. */
export function supersetOf({ origin }: Trace): Superset | undefined {
  return origin.kind === 'story' ? origin.superset : undefined;
}
