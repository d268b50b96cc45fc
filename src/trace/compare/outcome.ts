/** Describes how the outcome of a run changed after an edit, in terms of its violations. */
import { displayedDetail } from '../labels/violation';
import { KIND } from '../trace';
import type { EventDetails, Trace } from '../trace';

/** Example: `No violation now. Before: alice is charged twice`. */
export function describeOutcomeChange(before: Trace, after: Trace): string {
  const [old, current] = [firstViolations(before), firstViolations(after)];
  const onlyIn = (one: Violations, other: Violations): string | undefined =>
    [...one].find(([invariant]) => !other.has(invariant))?.[1];
  const [added, removed] = [onlyIn(current, old), onlyIn(old, current)];
  const [remaining] = current.values();
  if (added !== undefined) return `New violation: ${added}`;
  if (remaining === undefined)
    return removed === undefined ? 'Still no violation' : `No violation now. Before: ${removed}`;
  return `${removed === undefined ? 'Still a violation' : 'Fewer violations, but still'}: ${remaining}`;
}

/** The description of the first violation of each invariant, by its id. */
type Violations = ReadonlyMap<string, string>;

function firstViolations(trace: Trace): Violations {
  const found = new Map<string, string>();
  for (let i = 0; i < trace.length; i++) {
    if (trace.kind[i] !== KIND.violation) continue;
    const { invariant, detail } = displayedDetail(trace, i) as EventDetails['violation'];
    if (!found.has(invariant)) found.set(invariant, detail.replace(/\.$/, ''));
  }
  return found;
}
