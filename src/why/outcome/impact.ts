/** What a what-if changes, as facts. Added faults are compared with the run that lacks only them, if that is known. */
import type { FaultSpec } from '../../kernel/api/spec';
import type { Milestones } from '../../scenario/run/milestones';
import { isReadOperation } from '../../scenario/run/operation-wording';
import { causeOf } from '../added-faults';
import type { Cause } from '../added-faults';
import { extraFaults, repairsOf } from '../fault-effect';
import { lostQuorumText } from '../lost-quorum';
import type { MissingStep } from '../missing-step';
import { unmatchedIn } from '../work-done';
import { hasAddedOperation } from './baseline';
import type { Baseline } from './baseline';
import { faultFreeKey } from './change';
import { clientDifferences, differencesOf, isSkipped, isTime, pairOperations } from './clients';
import type { ClientDifference, Pair } from './clients';
import { failedOperations, isRefusal } from './judge';
import type { JudgedViolation, Judgement } from './judge';
import { leadersOf, nodeDifference } from './nodes';
import type { NodeDifference } from './nodes';
import { protectionIn } from './protection';
import { drawnMilestones } from './safety';
import type { ObservedRun } from './safety';

export interface Facts {
  readonly run: ObservedRun;
  readonly baseline: Baseline;
  readonly judgement: Judgement;
  readonly impact: Impact;
  /** The changed faults. Undefined if another change could explain the differences. */
  readonly cause: Cause | undefined;
  readonly hasAddedFault: boolean;
  /** An added fault that does not occur. */
  readonly idleFault: FaultSpec | undefined;
  /** The violation that explains the colour. */
  readonly violation: JudgedViolation | undefined;
}

interface Impact {
  readonly after: Milestones;
  readonly pairs: readonly Pair[];
  readonly clients: readonly ClientDifference[];
  readonly nodes: NodeDifference | undefined;
  readonly missingStep: MissingStep | undefined;
  /** The result of `lostQuorumText`, unless the original run has one too. */
  readonly lostQuorum: string | undefined;
  /** Whether an added fault or operation causes an error, or a fault prevents a result or the work that the rule checks. */
  readonly isHarmed: boolean;
  readonly hasCheckedRule: boolean;
}

export function factsOf(run: ObservedRun, baseline: Baseline, judgement: Judgement): Facts {
  const { world } = run.scenario;
  const added = extraFaults(world.faults, baseline.faults).map((index) => world.faults[index]!);
  const unmatched = added.length === 0 ? [] : unmatchedIn(run);
  const idle = added.filter((fault) => unmatched.includes(fault) || ('atUs' in fault && fault.atUs > world.untilUs));
  const hasSetup =
    faultFreeKey(world) === baseline.setup && JSON.stringify(world.clocks) === JSON.stringify(baseline.clocks);
  const isIsolated = judgement.effect?.withoutFaults !== undefined;
  const repairs = isIsolated
    ? { ended: [], removed: [] }
    : hasSetup
      ? repairsOf(world.faults, baseline.faults)
      : undefined;
  const occurred = added.filter((fault) => !idle.includes(fault));
  return {
    run,
    baseline,
    judgement,
    impact: impactOf(run, baseline, judgement, added.length > 0),
    cause: repairs && causeOf(occurred, repairs, world.faults, run.trace),
    hasAddedFault: added.length > 0,
    idleFault: idle[0],
    violation: mainViolation(judgement, baseline),
  };
}

/** Selects a violation that explains the colour. One that the original run lacks has priority. */
function mainViolation({ grade, violations }: Judgement, { violated }: Baseline): JudgedViolation | undefined {
  if (grade === 'inconclusive' || grade === 'protected') return undefined;
  const causes = violations.filter(({ severity }) => severity === (grade === 'violation' ? 'failure' : 'price'));
  const added = causes.filter(({ id }) => !violated.includes(id));
  return added.find(({ faultEnd }) => faultEnd?.holdsAgain !== true) ?? added[0] ?? causes[0];
}

function impactOf(run: ObservedRun, baseline: Baseline, judgement: Judgement, hasAddedFault: boolean): Impact {
  const { effect, grade } = judgement;
  const [after, before] = [drawnMilestones(run), effect?.withoutFaults ?? baseline.milestones];
  const [nodes, pairs] = [nodeDifference(after, before), pairOperations(after, before)];
  const missingStep = missingStepOf(judgement, nodes);
  const lostQuorum =
    hasAddedFault && baseline.hasLeaderWithQuorum
      ? lostQuorumText(run.trace, leadersOf(after), after.electorate ?? before.electorate)
      : undefined;
  const isChecked = run.trace.lesson?.hasChecked?.(baseline.rule.properties) === true;
  const lacksWork = [
    lacksDecision(nodes) || lostQuorum !== undefined || missingStep !== undefined,
    after.decisions.length === 0 && before.decisions.some(({ atUs }) => atUs <= before.untilUs),
    baseline.isChecked && !isChecked,
    pairs.some((pair) => pair.after === undefined && !isSkipped(pair, after)),
    hasIdleRemedy(run, baseline),
  ].includes(true);
  const hasError = hasNewError(run, after, before);
  const isDone = !hasError || hasExecutedOnlyOperation(after) || losesOnlyAcknowledgement(pairs);
  const hasCheckedWork = hasAddedFault
    ? !lacksWork && (effect?.hidesViolation === true ? !judgement.hasHarm : isDone)
    : !lacksDecision(nodes) && (isDone || grade === 'protected' || grade === 'price');
  const isHarmed = hasAddedFault ? hasError || lacksWork : hasError && hasAddedOperation(run, baseline);
  const hasCheckedRule = judgement.isDecided && isChecked && hasCheckedWork;
  const clients = clientDifferences(after, before);
  return { after, pairs, clients, nodes, missingStep, lostQuorum, isHarmed, hasCheckedRule };
}

function lacksDecision(nodes: NodeDifference | undefined): boolean {
  return nodes?.kind === 'undecided' || (nodes?.kind === 'leader' && nodes.after.length === 0);
}

/** The remedy of a scenario without a rule, such as a hedged request, counts only if it acts. */
function hasIdleRemedy(run: ObservedRun, { rule, protection }: Baseline): boolean {
  return rule.properties.length === 0 && protection !== undefined && !protectionIn(run, rule);
}

function missingStepOf({ effect, violations }: Judgement, nodes: NodeDifference | undefined): MissingStep | undefined {
  // A remark already describes the step that a lagging replica misses, and another leader takes other steps.
  const isExplained = violations.some(({ severity }) => severity === 'remark') || nodes?.kind === 'leader';
  const steps = [isExplained ? undefined : effect?.missingStep, effect?.skippedCrash].flatMap((step) => step ?? []);
  // A step with several clauses is hard to negate, so a simple one has priority.
  return steps.find(({ isCompound }) => isCompound !== true) ?? steps[0];
}

/** A remedy's intended refusal is no error, and one that moves to a similar operation of its client is not new. */
function hasNewError(run: ObservedRun, after: Milestones, before: Milestones): boolean {
  const balance = new Map<string, number>();
  const count = (milestones: Milestones, sign: number): void => {
    for (const { client, name, status } of failedOperations(milestones).filter((each) => !isRefusal(run, each))) {
      const key = `${client} ${name} ${status === 'crashed' ? 'unanswered' : status}`;
      balance.set(key, (balance.get(key) ?? 0) + sign);
    }
  };
  count(after, 1);
  count({ ...before, untilUs: after.untilUs }, -1);
  return [...balance.values()].some((each) => each > 0);
}

/** The nodes can execute an operation, or decide on it, although its client gets an error. */
function hasExecutedOnlyOperation({ operations, decisions, storyFields, untilUs }: Milestones): boolean {
  const hasDecision = decisions.some(({ atUs }) => atUs <= untilUs);
  return operations.length === 1 && (hasDecision || storyFields.some(({ node }) => node !== operations[0]!.client));
}

/** Whether one write lacks its response, while all other operations, including a later one, have their old results. */
function losesOnlyAcknowledgement(pairs: readonly Pair[]): boolean {
  const [changed, ...others] = pairs.filter((pair) => !differencesOf(pair).every(isTime)).map(({ after }) => after);
  if (changed === undefined || others.length > 0) return false;
  if (changed.status === 'fail' || isReadOperation(changed.name)) return false;
  return pairs.some(({ after }) => after?.status === 'ok' && after.invokedUs > changed.invokedUs);
}
