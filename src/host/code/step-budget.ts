/** Sizes the units of work of a run, between which a slice can end. */
import type { Scenario } from '../../scenario/scenario';

/** Returns the number of steps for one unit. A single step of user code may already take much longer than a slice. */
export function stepsFor({ world }: Scenario, bundledSteps: number): number {
  return world.model.sources === undefined ? bundledSteps : 1;
}
