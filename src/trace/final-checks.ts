/** A final check is an invariant that is evaluated when the run ends. Its violation has no node and time of its own. */
import { KIND, labelOf } from './trace';
import type { Columns, TraceHeader } from './trace';

/** Max number of violations at the end of a run. A model has fewer invariants. */
const MAX_CHECKS = 64;

/** Whether an event is a violation that only other violations follow. */
export function endsRun({ kind, length }: Columns, event: number): boolean {
  return length - event <= MAX_CHECKS && kind.subarray(event, length).every((each) => each === KIND.violation);
}

/** A stored trace may not declare its final checks. Any other violation has the time of its cause. */
export function isFinalCheck(columns: Columns, { show }: Pick<TraceHeader, 'show'>, event: number): boolean {
  const { kind, cause, t } = columns;
  if (kind[event] !== KIND.violation || !endsRun(columns, event)) return false;
  return show?.finalChecks?.includes(labelOf(columns, event)) ?? t[event]! > t[cause[event]!]!;
}
