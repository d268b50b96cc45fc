/** The outcome of a run as facts: its violations and what its clients get, compared with an earlier run if any. */
import { continuedMilestones } from '../../scenario/run/milestones';
import type { Milestones } from '../../scenario/run/milestones';
import { assumptionsBrokenIn } from '../assumptions';
import { runCounterExperiment } from '../counter-experiment';
import type { CounterExperiment } from '../counter-experiment';
import type { Lab } from '../experiment';
import type { FaultEffect } from '../fault-effect';
import { missingWorkText, workOf } from '../missing-work';
import { violationsIn, writtenVerdict } from '../property';
import { movedCrash, skippedCrash, untriggeredFault } from '../work-done';
import { baselineOf } from './baseline';
import { doubtsAbout, onlyAddsFaults } from './change';
import { clientDifferences, isTime } from './clients';
import { judgeRun, losesWrite } from './judge';
import type { Evidence } from './judge';
import { nodeDifference } from './nodes';
import type { ObservedOutcome } from './observed-outcome';
import { protectionIn } from './protection';
import { judgeRemedy, removedSafeguard } from './remedy';
import { drawnMilestones, safetyOf } from './safety';
import type { ObservedRun } from './safety';
import { scriptedWrite } from './scripted';
import { verdictOf } from './verdict';

export type { ObservedRun };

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
  const after = drawnMilestones(run);
  const before = original && drawnMilestones(original);
  const clients = clientDifferences(after, before);
  const isAsWritten = explainsItsFaults(run, original);
  const { safety, current: violations, later } = safetyOf(run, original, counter);
  const effect = original && faultEffectOf(run, original, counter);
  const missingWork = original === undefined ? counter.missingWork : effect && missingWorkText(trace, effect.work);
  const remedy = original && judgeRemedy({ run, original, safety, counter });
  const outcome: ObservedOutcome = {
    isCompared: original !== undefined,
    safety,
    later,
    remedy: remedy?.applied,
    unprovenRemedy: remedy?.unproven,
    losesWrite: !isAsWritten && losesWrite(run),
    clients,
    failures: clientDifferences(after, undefined),
    nodes: before && clients.length === 0 ? nodeDifference(after, before) : undefined,
    missingWork: clients.every(({ kind }) => isTime(kind)) ? missingWork : undefined,
    sequel: before === undefined ? sequelOf(after) : undefined,
    untriggered: original && untriggeredFault(run, original),
    movedCrash: original && movedCrash(run, original),
    scripted: isAsWritten ? undefined : scriptedWrite(scenario.world, after, before),
    assumptions: isAsWritten ? [] : assumptionsBrokenIn(scenario.world, trace, original?.trace),
    untilUs: after.untilUs,
    limitUs: after.limitUs,
  };
  if (original === undefined) return outcome;
  const { faultEnds, unneededRemedy } = counter;
  return withJudgement(outcome, run, original, { safety, violations, faultEnds, effect, unneededRemedy });
}

function faultEffectOf(run: ObservedRun, original: ObservedRun, counter: CounterExperiment): FaultEffect | undefined {
  if (!onlyAddsFaults(run.scenario.world, original.scenario.world)) return counter.faultEffect;
  return {
    work: workOf(original.scenario.world, original.trace),
    skippedCrash: skippedCrash(run, original),
    hidesViolation: violationsIn(original).length > 0,
  };
}

function withJudgement(
  outcome: ObservedOutcome,
  run: ObservedRun,
  original: ObservedRun,
  evidence: Evidence,
): ObservedOutcome {
  const { world } = run.scenario;
  const baseline = baselineOf(original);
  const isProtected = protectionIn(run, baseline.rule) !== undefined;
  const judged = { ...outcome, removedSafeguard: removedSafeguard(world, original.scenario.world, isProtected) };
  const bar = verdictOf(run, baseline, judgeRun(run, baseline, evidence), judged);
  return { ...judged, bar, isUserCode: world.model.sources !== undefined };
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
