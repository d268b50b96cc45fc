/** What a what-if changes, as facts. Added faults are compared with the run that lacks only them, if that is known. */
import type { FaultSpec, WorldSpec } from '../../kernel/api/spec';
import type { Milestones } from '../../scenario/run/milestones';
import { extraFaults } from '../fault-effect';
import type { MissingStep } from '../missing-step';
import { unmatchedIn } from '../work-done';
import type { Baseline } from './baseline';
import { clientDifferences, isSkipped, pairOperations } from './clients';
import type { ClientDifference, Pair } from './clients';
import { failedOperations, isRefusal, keepsSetup } from './judge';
import type { Judgement } from './judge';
import { nodeDifference } from './nodes';
import type { NodeDifference } from './nodes';
import { drawnMilestones } from './safety';
import type { ObservedRun } from './safety';

export interface Impact {
  readonly after: Milestones;
  readonly hasAddedFault: boolean;
  /** The added faults that occur. Empty if another change could explain the differences. */
  readonly causes: readonly FaultSpec[];
  /** An added fault that does not occur. */
  readonly idleFault: FaultSpec | undefined;
  readonly pairs: readonly Pair[];
  readonly clients: readonly ClientDifference[];
  readonly nodes: NodeDifference | undefined;
  readonly missingStep: MissingStep | undefined;
  /** Whether a leader or a decision is missing. */
  readonly lacksDecision: boolean;
  /** A remedy's intended refusal is no error. */
  readonly hasNewError: boolean;
  /** Whether a result is missing, or the work that the rule checks. */
  readonly lacksWork: boolean;
}

export function impactOf(run: ObservedRun, baseline: Baseline, { effect, violations }: Judgement): Impact {
  const { world } = run.scenario;
  const [after, before] = [drawnMilestones(run), effect?.withoutFaults ?? baseline.milestones];
  const added = extraFaults(world.faults, baseline.faults).map((index) => world.faults[index]!);
  const unmatched = added.length === 0 ? [] : unmatchedIn(run);
  const isIdle = (fault: FaultSpec): boolean =>
    unmatched.includes(fault) || ('atUs' in fault && fault.atUs > world.untilUs);
  const isIsolated = effect?.withoutFaults !== undefined || differsOnlyInFaults(world, baseline);
  const nodes = nodeDifference(after, before);
  const lacksDecision = nodes?.kind === 'undecided' || (nodes?.kind === 'leader' && nodes.after.length === 0);
  // A remark already describes the step that a lagging replica misses, and another leader takes other steps.
  const isExplained = violations.some(({ severity }) => severity === 'remark') || nodes?.kind === 'leader';
  const steps = [isExplained ? undefined : effect?.missingStep, effect?.skippedCrash].flatMap((step) => step ?? []);
  // A step with several clauses is hard to negate, so a simple one has priority.
  const missingStep = steps.find(({ isCompound }) => isCompound !== true) ?? steps[0];
  const pairs = pairOperations(after, before);
  const lacksOperation = pairs.some((pair) => pair.after === undefined && !isSkipped(pair, after));
  const isUnchecked = baseline.isChecked && run.trace.lesson?.hasChecked?.(baseline.rule.properties) !== true;
  const neverDecides = after.decisions.length === 0 && before.decisions.some(({ atUs }) => atUs <= before.untilUs);
  const lacksStep = missingStep !== undefined || neverDecides;
  return {
    after,
    hasAddedFault: added.length > 0,
    causes: isIsolated ? added.filter((fault) => !isIdle(fault)) : [],
    idleFault: added.find(isIdle),
    pairs,
    clients: clientDifferences(after, before),
    nodes,
    missingStep,
    lacksDecision,
    hasNewError: hasNewError(run, after, before),
    lacksWork: lacksDecision || lacksStep || isUnchecked || lacksOperation,
  };
}

function differsOnlyInFaults(world: WorldSpec, baseline: Baseline): boolean {
  return keepsSetup(world, baseline) && JSON.stringify(world.clocks) === JSON.stringify(baseline.clocks);
}

/** An error that only moves to another operation of the same client and kind is not new. */
function hasNewError(run: ObservedRun, after: Milestones, before: Milestones): boolean {
  const balance = new Map<string, number>();
  const count = (milestones: Milestones, sign: number): void => {
    for (const { client, name, status } of failedOperations(milestones).filter((each) => !isRefusal(run, each))) {
      const key = `${client} ${name} ${status}`;
      balance.set(key, (balance.get(key) ?? 0) + sign);
    }
  };
  count(after, 1);
  count({ ...before, untilUs: after.untilUs }, -1);
  return [...balance.values()].some((each) => each > 0);
}
