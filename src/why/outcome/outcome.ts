/** The outcome of a run as facts: its violations and what its clients get, compared with an earlier run if any. */
import type { FaultSpec } from '../../kernel/api/spec';
import { continuedMilestones, milestonesOf } from '../../scenario/run/milestones';
import type { Milestones, Operation } from '../../scenario/run/milestones';
import { assumptionsBrokenIn } from '../assumptions';
import { runCounterExperiment } from '../counter-experiment';
import type { CounterExperiment } from '../counter-experiment';
import type { Lab } from '../experiment';
import { findMissingStep } from '../missing-step';
import type { MissingStep } from '../missing-step';
import { writtenVerdict } from '../property';
import { movedCrash, untriggeredFault } from '../work-done';
import type { MovedCrash } from '../work-done';
import { circumstanceOf, doubtsAbout } from './change';
import { clientDifferences, isTime } from './clients';
import type { ClientDifference } from './clients';
import { nodeDifference } from './nodes';
import type { NodeDifference } from './nodes';
import { judgeRemedy, removedSafeguard } from './remedy';
import type { AppliedRemedy, UnprovenRemedy } from './remedy';
import { safetyOf } from './safety';
import type { ObservedRun, Safety } from './safety';
import { scriptedWrite } from './scripted';

export type { ObservedRun };

export interface ObservedOutcome {
  readonly isCompared: boolean;
  readonly safety: Safety;
  /** The first violation that only a longer run has. */
  readonly later: Safety | undefined;
  /** Set if the change is a design choice that fixes the failure of the earlier run. */
  readonly remedy: AppliedRemedy | undefined;
  /** Set if the change has such a design choice, but this run is no evidence for it. */
  readonly unprovenRemedy: UnprovenRemedy | undefined;
  /** The name of a design choice that only the earlier run has. */
  readonly removedSafeguard: string | undefined;
  readonly clients: readonly ClientDifference[];
  /** The operations that do not succeed, regardless of the earlier run. */
  readonly failures: readonly ClientDifference[];
  /** Set only if `clients` is empty. */
  readonly nodes: NodeDifference | undefined;
  /** A step that a fault prevents, although no operation fails. */
  readonly missingStep: MissingStep | undefined;
  /** Without an earlier run: the first response, or else the first new leader, that only a longer run has. */
  readonly sequel: Milestones['operations' | 'roles'][number] | undefined;
  /** The first fault of both scenarios whose message or triggering event only the earlier run has. */
  readonly untriggered: FaultSpec | undefined;
  readonly movedCrash: MovedCrash | undefined;
  /** A write with constant arguments, which follows a read of its client. */
  readonly scripted: Operation | undefined;
  readonly assumptions: readonly string[];
  readonly untilUs: number;
  readonly limitUs: number | undefined;
}

/** Runs the longer run and the counter-experiment, and returns the outcome. The editor runs them as separate jobs. */
export function* runOutcome(lab: Lab, original?: ObservedRun): Generator<void, ObservedOutcome> {
  const { scenario, trace } = lab;
  const run = { scenario, trace, longer: yield* continuedMilestones(scenario) };
  return findOutcome(run, original, yield* runCounterExperiment(lab, doubtsAbout(run, original)));
}

export function findOutcome(
  run: ObservedRun,
  original: ObservedRun | undefined,
  counter: CounterExperiment,
): ObservedOutcome {
  const { scenario, trace } = run;
  const after = continuedOf(run);
  const before = original && continuedOf(original);
  const clients = clientDifferences(after, before);
  const isAsWritten = explainsItsFaults(run, original);
  const { safety, later } = safetyOf(run, original, counter);
  const missingStep = original === undefined ? counter.missingStep : stepLostToFault(run, after, original);
  const remedy = original && judgeRemedy({ run, original, safety, counter });
  return {
    isCompared: original !== undefined,
    safety,
    later,
    remedy: remedy?.applied,
    unprovenRemedy: remedy?.unproven,
    removedSafeguard: original && removedSafeguard(scenario.world, original.scenario.world),
    clients,
    failures: clientDifferences(after, undefined),
    nodes: before && clients.length === 0 ? nodeDifference(after, before) : undefined,
    missingStep: clients.every(({ kind }) => isTime(kind)) ? missingStep : undefined,
    sequel: before === undefined ? sequelOf(after) : undefined,
    untriggered: original && untriggeredFault(run, original),
    movedCrash: original && movedCrash(run, original),
    scripted: isAsWritten ? undefined : scriptedWrite(scenario.world, after, before),
    assumptions: isAsWritten ? [] : assumptionsBrokenIn(scenario.world, trace, original?.trace),
    untilUs: after.untilUs,
    limitUs: after.limitUs,
  };
}

function stepLostToFault(run: ObservedRun, after: Milestones, original: ObservedRun): MissingStep | undefined {
  const isFault = circumstanceOf(run.scenario.world, original.scenario.world) === 'fault';
  return isFault ? findMissingStep(after, run.trace, original.trace) : undefined;
}

function continuedOf({ scenario: { world }, trace, longer }: ObservedRun): Milestones {
  return longer ?? milestonesOf(world, trace);
}

/** A scenario with a verdict was written for its faults, unless it is a what-if that has inherited the verdict. */
function explainsItsFaults({ scenario, trace }: ObservedRun, original: ObservedRun | undefined): boolean {
  const isInherited = scenario.verdict?.text === original?.scenario.verdict?.text;
  return !isInherited && writtenVerdict(scenario, trace) !== undefined;
}

function sequelOf({ operations, roles, untilUs }: Milestones): ObservedOutcome['sequel'] {
  return (
    operations.find(({ invokedUs, returnedUs = 0 }) => invokedUs <= untilUs && returnedUs > untilUs) ??
    roles.find(({ leads, atUs }) => leads && atUs > untilUs)
  );
}
