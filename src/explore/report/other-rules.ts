/** A search ends at its first failure. This continues it, so that each other rule of a user's code gets a verdict. */
import { countText } from '../../base/wording/count';
import type { Scenario } from '../../scenario/scenario';
import type { Bounds } from '../faults/candidate';
import { isErrorGoal } from '../goal';
import type { Goal } from '../goal';
import type { SearchFailure } from '../plan';
import { search } from '../search';
import type { SearchDriver } from '../search';
import { searchFaultText } from '../faults/describe-fault';
import { goalName, noFaultText, variationText, violationText } from './summary';
import { searchVerdict } from './verdict';

interface RuleVerdict {
  readonly id: string;
  readonly verdict: 'failed' | 'passed' | 'unfinished';
}

export interface OtherRules {
  /** The verdict of every goal, including the first failure. */
  readonly rules: readonly RuleVerdict[];
  /** The sentences about the other goals. */
  readonly summary: readonly string[];
  readonly details: readonly string[];
}

/** The user already has a failure to fix, so the other rules must not take long. */
const TIME_LIMIT_MS = 10_000;

export async function searchOtherRules(
  source: { readonly scenario: Scenario; readonly text: string },
  goals: readonly Goal[],
  first: SearchFailure,
  driver: SearchDriver,
): Promise<OtherRules> {
  const { scenario } = source;
  const bounds = boundsAfter(first);
  const endMs = driver.nowMs() + TIME_LIMIT_MS;
  const limited: SearchDriver = { ...driver, isStopped: () => driver.isStopped() || driver.nowMs() > endMs };
  const summary: string[] = [];
  let open = goals.filter((goal) => goal !== first.goal);
  const rulesWith = (verdict: RuleVerdict['verdict']): RuleVerdict[] =>
    goals.map((goal) => ({ id: goal.id, verdict: open.includes(goal) ? verdict : 'failed' }));
  const continues = scenario.world.model.sources !== undefined && breaksRule(first);
  if (continues)
    while (open.length > 0) {
      const { found, progress, ending } = await search(scenario, open, bounds, limited);
      if (ending === 'stopped') break;
      if (found === undefined) {
        const verdict = searchVerdict(source, open, bounds, { progress, ending }, goals);
        return { rules: rulesWith('passed'), summary: [...summary, ...verdict.summary], details: verdict.details };
      }
      if (!breaksRule(found)) break;
      summary.push(failureText(found));
      open = open.filter((goal) => goal !== found.goal);
    }
  if (open.length > 0 && breaksRule(first)) summary.push(unfinishedText(open));
  return { rules: rulesWith('unfinished'), summary, details: [] };
}

function unfinishedText(open: readonly Goal[]): string {
  const stopped = `The search stopped without a verdict on ${open.map(goalName).join(', ')}.`;
  const invariant = open.find(({ property }) => property.kind === 'invariant');
  const alternative = invariant === undefined ? '' : `, or run “faultline explore” with --invariant ${invariant.id}`;
  return `${stopped} Fix the failure first${alternative}.`;
}

/** Returns the bounds of an exhaustive search up to the level at which the first search ended. */
function boundsAfter({ bounds: { isDeep: _, varies: __, ...bounds }, complete }: SearchFailure): Bounds {
  return { ...bounds, prefersNoFault: true, faults: Math.min(bounds.faults, complete + 1) };
}

/** An error in the code ends every search, whatever its goals are. */
function breaksRule({ goal }: SearchFailure): boolean {
  return goal !== undefined && !isErrorGoal(goal);
}

function failureText(found: SearchFailure): string {
  const { goal, faults, variation } = found;
  const timing = variation === undefined ? '' : ` with ${variationText(variation)},`;
  if (faults.length === 0) return `${violationText(goal!)} too,${timing} ${noFaultText(found)}.`;
  return `${violationText(goal!)} too,${timing} by ${countText(faults.length, 'fault')}: ${faults.map(searchFaultText).join('; ')}.`;
}
