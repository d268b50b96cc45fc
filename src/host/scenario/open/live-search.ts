/** Decides whether the editor searches a scenario after each edit. */
import { goalsOf } from '../../../explore/goal';
import type { Scenario } from '../../../scenario/scenario';

/** True for user code with a search, unless the scenario expects a violation itself. */
export function hasLiveSearch(scenario: Scenario): boolean {
  const hasSearch = (scenario.explore ?? scenario.foundBy) !== undefined;
  return hasSearch && scenario.world.model.sources !== undefined && !goalsOf(scenario).withoutFaults;
}
