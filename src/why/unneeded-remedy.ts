/** Checks whether moved operations have removed the conflict that a scenario's remedy resolves. */
import type { PlainObject } from '../base/plain';
import type { WorldSpec } from '../kernel/api/spec';
import { checkersOf, isProven } from './checkers';
import type { Lab } from './experiment';
import { withParams } from './parameters';
import { violationsIn } from './property';

/** Plain data, so a worker can receive it. */
export interface Rescheduling {
  /** The operations before the change. */
  readonly workload: WorldSpec['workload'];
  /** The design choices that protect the scenario's rule, each with the parameters that give it up. */
  readonly remedies: readonly { readonly name: string; readonly opposite: PlainObject }[];
}

/** Returns the name of a remedy that only the original workload needs, unless the run still needs another one. */
export function* findUnneededRemedy(
  lab: Lab,
  { workload, remedies }: Rescheduling,
): Generator<void, string | undefined> {
  if (lab.violated.size > 0 || !lab.affords(2 * remedies.length)) return undefined;
  let unneeded: string | undefined;
  for (const { name, opposite } of remedies) {
    const control = withParams(lab.scenario.world, opposite);
    if ((yield* resultOf(lab, { ...control, workload })) !== 'violated') continue;
    if ((yield* resultOf(lab, control)) !== 'holds') return undefined;
    unneeded ??= name;
  }
  return unneeded;
}

function* resultOf(lab: Lab, world: WorldSpec): Generator<void, 'holds' | 'violated' | 'unknown'> {
  const trial = yield* lab.run(world);
  if (trial === undefined) return 'unknown';
  const scenario = { ...lab.scenario, world };
  if (violationsIn({ scenario, trace: trial.trace }).length > 0) return 'violated';
  return checkersOf(scenario).every((checker) => isProven(checker, trial.trace)) ? 'holds' : 'unknown';
}
