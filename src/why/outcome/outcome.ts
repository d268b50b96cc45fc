/** The outcome of a run as facts: its violations and what its clients get, compared with an earlier run if any. */
import type { FaultSpec } from '../../kernel/api/spec';
import { continuedMilestones } from '../../scenario/run/milestones';
import type { Milestones, Operation } from '../../scenario/run/milestones';
import type { ResultBar } from '../../trace/compare/stated-outcome';
import { recoveriesOf } from '../../trace/lesson';
import { assumptionsBrokenIn } from '../assumptions';
import { runCounterExperiment } from '../counter-experiment';
import type { CounterExperiment } from '../counter-experiment';
import type { Lab } from '../experiment';
import type { FaultEffect } from '../fault-effect';
import { findMissingStep } from '../missing-step';
import type { MissingStep } from '../missing-step';
import { violationsIn, writtenVerdict } from '../property';
import { movedCrash, skippedCrash, untriggeredFault } from '../work-done';
import type { MovedCrash } from '../work-done';
import { baselineOf } from './baseline';
import { doubtsAbout, onlyAddsFaults } from './change';
import { warningsOf } from './clauses';
import { clientDifferences, isTime } from './clients';
import type { ClientDifference } from './clients';
import { counterpartCaption } from './counterpart';
import { judgeRun, losesWrite, ruleRecovery } from './judge';
import type { Evidence } from './judge';
import { nodeDifference } from './nodes';
import type { NodeDifference } from './nodes';
import { protectionIn } from './protection';
import { judgeRemedy, removedSafeguard } from './remedy';
import type { AppliedRemedy, UnprovenRemedy } from './remedy';
import { drawnMilestones, safetyOf } from './safety';
import type { ObservedRun, Safety } from './safety';
import { scriptedWrite } from './scripted';
import { tradeOffChoices } from './severity';
import { verdictOf } from './verdict';

export type { ObservedRun };

/** The facts that depend on the rule of the earlier run. */
interface JudgedChange {
  readonly bar: ResultBar;
  readonly isUserCode: boolean;
  /** The work that a longer run finishes, if the rule is about something else. */
  readonly otherRecovery: string | undefined;
  /** Whether the model has a remedy for that rule, and the run uses none. */
  readonly lacksRemedy: boolean;
  readonly isProtected: boolean;
  readonly isTradeOff: boolean;
  /** What happens in place of a violation that is gone, as part of a sentence. */
  readonly instead: string | undefined;
  /** The name of a design choice that only the earlier run has. */
  readonly removedSafeguard: string | undefined;
}

export interface ObservedOutcome extends Partial<JudgedChange> {
  readonly isCompared: boolean;
  readonly safety: Safety;
  /** The first violation that only a longer run has. */
  readonly later: Safety | undefined;
  /** Set if the change is a design choice that fixes the failure of the earlier run. */
  readonly remedy: AppliedRemedy | undefined;
  /** Set if the change has such a design choice, but this run is no evidence for it. */
  readonly unprovenRemedy: UnprovenRemedy | undefined;
  /** Whether the run loses a write that no invariant checks. */
  readonly losesWrite: boolean;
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
  const after = drawnMilestones(run);
  const before = original && drawnMilestones(original);
  const clients = clientDifferences(after, before);
  const isAsWritten = explainsItsFaults(run, original);
  const { safety, current: violations, later } = safetyOf(run, original, counter);
  const effect = original && faultEffectOf(run, original, counter);
  const missingStep = original === undefined ? counter.missingStep : effect?.missingStep;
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
    missingStep: clients.every(({ kind }) => isTime(kind)) ? missingStep : undefined,
    sequel: before === undefined ? sequelOf(after) : undefined,
    untriggered: original && untriggeredFault(run, original),
    movedCrash: original && movedCrash(run, original),
    scripted: isAsWritten ? undefined : scriptedWrite(scenario.world, after, before),
    assumptions: isAsWritten ? [] : assumptionsBrokenIn(scenario.world, trace, original?.trace),
    untilUs: after.untilUs,
    limitUs: after.limitUs,
  };
  if (original === undefined) return outcome;
  return withJudgement(outcome, run, original, { safety, violations, faultEnds: counter.faultEnds, effect });
}

function faultEffectOf(run: ObservedRun, original: ObservedRun, counter: CounterExperiment): FaultEffect | undefined {
  if (!onlyAddsFaults(run.scenario.world, original.scenario.world)) return counter.faultEffect;
  return {
    missingStep: findMissingStep(drawnMilestones(run), run.trace, original.trace),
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
  const { rule } = baseline;
  const judgement = judgeRun(run, baseline, evidence);
  const isUserCode = world.model.sources !== undefined;
  const isGone = evidence.safety.kind === 'gone' || evidence.safety.kind === 'avoided';
  const isProtected = protectionIn(run, rule) !== undefined;
  const hasRemedy = world.model.designChoices?.some(({ protects }) => protects.includes(rule.properties[0]!)) === true;
  const judged = {
    ...outcome,
    isProtected,
    isUserCode,
    otherRecovery: ruleRecovery(run, rule) === undefined ? recoveriesOf(run.trace)[0]?.text : undefined,
    lacksRemedy: hasRemedy && !isProtected,
    isTradeOff: tradeOffChoices(world, baseline).length > 0,
    instead: isGone && !isUserCode ? insteadText(run, original) : undefined,
    removedSafeguard: removedSafeguard(world, original.scenario.world, isProtected),
  };
  return { ...judged, bar: verdictOf(run, baseline, judgement, warningsOf(judged, judgement, baseline)) };
}

function insteadText(run: ObservedRun, original: ObservedRun): string | undefined {
  const caption = counterpartCaption(run.trace, original);
  return caption === counterpartCaption(original.trace, original) ? undefined : caption;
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
