/** Decides whether a change is a remedy for the failure of the earlier run. */
import type { DesignChoice } from '../../kernel/api/model';
import type { WorldSpec } from '../../kernel/api/spec';
import { bundledRemedyOf } from '../../scenario/bundled-remedy';
import { bundledSentence } from '../../scenario/bundled-verdict';
import type { CounterExperiment } from '../counter-experiment';
import { addedChoices, appliesToChange, changedParams } from '../parameters';
import { writtenFailure } from '../property';
import { untriggeredFault } from '../work-done';
import { isOnlyChange } from './change';
import type { ObservedRun, Safety } from './safety';

export interface AppliedRemedy extends Pick<DesignChoice, 'name' | 'effect' | 'cost'> {
  /** The sentence of the bundled scenario that has the same run. */
  readonly written: string | undefined;
}

/**
 * Why a run is no evidence for a remedy. `unneeded`: the property also holds in the control run. `unchecked`: the
 * control run has no result. `untested`: a fault does not occur. `idle`: the step of the remedy does not occur.
 */
type Objection = 'unneeded' | 'unchecked' | 'untested' | 'idle';

export interface UnprovenRemedy {
  readonly name: string;
  readonly objection: Objection;
}

interface Comparison {
  readonly run: ObservedRun;
  readonly original: ObservedRun;
  readonly safety: Safety;
  readonly counter: CounterExperiment;
}

/** Credits the first design choice without an objection. If there is none, returns the first objection. */
export function judgeRemedy(comparison: Comparison): {
  readonly applied?: AppliedRemedy;
  readonly unproven?: UnprovenRemedy;
} {
  const { run, original, safety } = comparison;
  const { world } = run.scenario;
  const written = bundledRemedyOf(world) && bundledSentence(world, run.trace)?.text;
  let unproven: UnprovenRemedy | undefined;
  for (const choice of fixingChoices(world, original, safety)) {
    const { name, effect, cost } = choice;
    // A bundled remedy has a sentence for exactly this run, and a bundled failure as its control run.
    const objection = written === undefined ? objectionTo(choice, comparison) : undefined;
    if (objection === undefined) return { applied: { name, effect, ...(cost !== undefined && { cost }), written } };
    unproven ??= { name, objection };
  }
  return unproven === undefined ? {} : { unproven };
}

function objectionTo(choice: DesignChoice, comparison: Comparison): Objection | undefined {
  const { run, original } = comparison;
  const needsControl = !isOnlyChange(run.scenario.world, choice, original.scenario.world);
  const objection = needsControl ? controlObjection(choice, comparison) : undefined;
  if (objection !== undefined) return objection;
  if (untriggeredFault(run, original) !== undefined) return 'untested';
  return choice.hasActed?.(run.trace) === true ? undefined : 'idle';
}

function controlObjection({ name }: DesignChoice, { safety, counter }: Comparison): Objection | undefined {
  const control = counter.controls?.find(({ choice }) => choice === name);
  const id = goneIdOf(safety);
  if (control === undefined || id === undefined) return 'unchecked';
  if (control.verdicts[id] === 'holds') return 'unneeded';
  if (control.verdicts[id] !== 'violated') return 'unchecked';
  return control.hasMoreFaults ? 'untested' : undefined;
}

function goneIdOf(safety: Safety): string | undefined {
  if (safety.kind === 'gone') return safety.id;
  return safety.kind === 'fewer' ? safety.goneId : undefined;
}

/**
 * Returns the name of a safeguard that a change removes without a replacement. Another value of a number may protect
 * as well as the declared one, so only a switch counts, or a number that crosses the choice's own condition and leaves
 * the scenario's rule unprotected.
 */
export function removedSafeguard(world: WorldSpec, original: WorldSpec, isProtected: boolean): string | undefined {
  if (addedChoices(world, original).length > 0) return undefined;
  const isUnprotected = (id: string): boolean =>
    world.model.invariants.find((each) => each.id === id)?.isGuaranteed?.(world.params) !== true;
  const isSwitch = ({ params = {} }: DesignChoice): boolean =>
    Object.values(changedParams(world, params)).every((value) => typeof value !== 'number');
  const isLost = (choice: DesignChoice): boolean =>
    isSwitch(choice) || (!isProtected && choice.applies?.(original) === false);
  return addedChoices(original, world).find(
    (choice) =>
      isLost(choice) &&
      !choice.isInEffect?.(world) &&
      choice.applies?.(world) !== false &&
      choice.protects.some(isUnprotected),
  )?.name;
}

function fixingChoices(world: WorldSpec, { scenario, trace }: ObservedRun, safety: Safety): DesignChoice[] {
  // A CRDT counter also removes the violation of a shopping cart, but only because it rejects the items.
  const added = addedChoices(world, scenario.world).filter((choice) => appliesToChange(choice, world, scenario.world));
  if (safety.kind === 'fewer') return added.filter(({ protects }) => protects.includes(safety.goneId!));
  if (safety.kind === 'gone') {
    const declared = added.filter(({ protects }) => protects.includes(safety.id));
    // A stronger choice can guarantee an invariant that it does not list, as reads from the leader do.
    const invariant = world.model.invariants.find(({ id }) => id === safety.id);
    const isGuaranteed = added.length === 1 && invariant?.isGuaranteed?.(world.params) === true;
    return isGuaranteed ? added : declared;
  }
  // Only the author's verdict describes a failure that violates no invariant.
  const isCorrected = safety.kind === 'none' && writtenFailure(scenario, trace) !== undefined;
  return isCorrected ? added.filter((each) => each.correctsResult?.(scenario.world)) : [];
}
