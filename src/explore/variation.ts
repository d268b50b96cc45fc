/** Changes of a scenario that are not faults: another seed, and other times for its operations. */
import type { Scenario } from '../scenario/scenario';

export interface Variation {
  readonly seed?: number;
  /** The new time of each moved operation, by its index in the workload. */
  readonly timesUs?: { readonly [item: number]: number };
}

export function withVariation(scenario: Scenario, { seed, timesUs }: Variation = {}): Scenario {
  if (seed === undefined && timesUs === undefined) return scenario;
  const { world } = scenario;
  const workload = world.workload.map((item, i) => (timesUs?.[i] === undefined ? item : { ...item, atUs: timesUs[i] }));
  return { ...scenario, world: { ...world, seed: seed ?? world.seed, workload } };
}

export function isVaried({ seed, timesUs = {} }: Variation = {}): boolean {
  return seed !== undefined || Object.keys(timesUs).length > 0;
}
