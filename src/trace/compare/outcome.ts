/** Describes how the outcome of a run changed after an edit, in terms of its violations. */
import { displayedDetail } from '../labels/violation';
import { recoveriesOf, recoveryAt } from '../lesson';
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
  const [recovery] = recoveriesOf(after);
  if (remaining === undefined && recovery !== undefined) return `No lasting violation: ${recovery.text}`;
  if (remaining === undefined)
    return removed === undefined ? 'Still no violation' : `No violation now. Before: ${removed}`;
  return `${removed === undefined ? 'Still a violation' : 'Fewer violations, but still'}: ${remaining}`;
}

/** Returns the outcome of each run if they are two seeds of one model. Both are in the same terms, so neither is a verdict. */
export function outcomesOfSeeds(
  left: Trace,
  right: Trace,
): { readonly left: string; readonly right: string } | undefined {
  const [one, other] = [left.header, right.header];
  if (one.model === undefined || one.model !== other.model || one.seed === other.seed) return undefined;
  const outcomeOf = (trace: Trace): string => firstViolations(trace).values().next().value ?? 'No violation';
  return { left: outcomeOf(left), right: outcomeOf(right) };
}

/** The description of the first violation of each invariant, by its id. */
type Violations = ReadonlyMap<string, string>;

function firstViolations(trace: Trace): Violations {
  const found = new Map<string, string>();
  for (let i = 0; i < trace.length; i++) {
    if (trace.kind[i] !== KIND.violation || recoveryAt(trace, i) !== undefined) continue;
    const { invariant, detail } = displayedDetail(trace, i) as EventDetails['violation'];
    if (!found.has(invariant)) found.set(invariant, detail.replace(/\.$/, ''));
  }
  return found;
}
