/** Decides whether a change is a remedy for the failure of the earlier run. */
import type { DesignChoice } from '../../kernel/api/model';
import type { WorldSpec } from '../../kernel/api/spec';
import { bundledRemedyOf } from '../../scenario/bundled-remedy';
import { sentenceOf } from '../../trace/lesson';
import { addedChoices, changedParams } from '../parameters';
import { writtenVerdict } from '../property';
import type { ObservedRun, Safety } from './safety';

export interface AppliedRemedy extends Pick<DesignChoice, 'name' | 'effect' | 'cost'> {
  /** The sentence of the bundled scenario that has the same run. */
  readonly written: string | undefined;
}

export function appliedRemedy(run: ObservedRun, original: ObservedRun, safety: Safety): AppliedRemedy | undefined {
  const choice = fixingChoice(run.scenario.world, original, safety);
  if (choice === undefined) return undefined;
  const { name, effect, cost } = choice;
  const bundled = bundledRemedyOf(run.scenario.world)?.text;
  const written = sentenceOf(run.trace)?.text === bundled ? bundled : undefined;
  return { name, effect, ...(cost !== undefined && { cost }), written };
}

/**
 * Returns the name of a safeguard that a change removes without a replacement. Another value of a number may protect
 * as well as the declared one, so only a switch counts.
 */
export function removedSafeguard(world: WorldSpec, original: WorldSpec): string | undefined {
  if (addedChoices(world, original).length > 0) return undefined;
  const isUnprotected = (id: string): boolean =>
    world.model.invariants.find((each) => each.id === id)?.isGuaranteed?.(world.params) !== true;
  const isSwitch = ({ params = {} }: DesignChoice): boolean =>
    Object.values(changedParams(world, params)).every((value) => typeof value !== 'number');
  return addedChoices(original, world).find(
    (choice) => isSwitch(choice) && choice.applies?.(world) !== false && choice.protects.some(isUnprotected),
  )?.name;
}

function fixingChoice(world: WorldSpec, { scenario, trace }: ObservedRun, safety: Safety): DesignChoice | undefined {
  // A CRDT counter also removes the violation of a shopping cart, but only because it rejects the items.
  const added = addedChoices(world, scenario.world).filter(
    ({ applies }) => applies === undefined || applies(scenario.world) || applies(world),
  );
  if (safety.kind === 'fewer') return added.find(({ protects }) => protects.includes(safety.goneId!));
  if (safety.kind === 'gone') {
    const declared = added.find(({ protects }) => protects.includes(safety.id));
    // A stronger choice can guarantee an invariant that it does not list, as reads from the leader do.
    const invariant = world.model.invariants.find(({ id }) => id === safety.id);
    const isGuaranteed = added.length === 1 && invariant?.isGuaranteed?.(world.params) === true;
    return declared ?? (isGuaranteed ? added[0] : undefined);
  }
  // Only the author's verdict describes a failure that violates no invariant.
  const correction = safety.kind === 'none' ? added.find((each) => each.correctsResult?.(scenario.world)) : undefined;
  return correction && writtenVerdict(scenario, trace)?.isFailure === true ? correction : undefined;
}
