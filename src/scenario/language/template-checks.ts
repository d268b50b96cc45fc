/** Keeps the consistency checks of a scenario in its copy. Unlike an invariant, such a property is checked only on request. */
import { linearizabilityCheckOf } from '../run/not-linearizable';
import type { Expectation, Scenario } from '../scenario';

export interface TemplateChecks {
  /** Whether the copy needs `linearization: true`, which requests the check without stating its result. */
  readonly addsLinearization: boolean;
  /** The items of `expect` for the other checks. Each names its property, whether or not the original run has it. */
  readonly items: readonly string[];
}

export function templateChecks(scenario: Scenario): TemplateChecks {
  const named = linearizabilityCheckOf(scenario);
  const implied = linearizabilityCheckOf({ ...scenario, expect: [], showsLinearization: true });
  const isImplied = (each: Expectation): boolean =>
    each === named && (named.object ?? named.specification) === implied?.specification;
  return {
    addsLinearization: scenario.showsLinearization !== true && scenario.expect.some(isImplied),
    items: [...new Set(scenario.expect.filter((each) => !isImplied(each)).flatMap(propertyItems))],
  };
}

function propertyItems(expectation: Expectation): string[] {
  if ('specification' in expectation) return [`linearizable: ${expectation.specification}`];
  if ('guarantee' in expectation) return [`session: ${expectation.guarantee}`];
  return 'level' in expectation ? [`isolation: ${expectation.level}`] : [];
}
