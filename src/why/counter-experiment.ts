/**
 * Finds what the result of a run depends on. A violation may last only as long as a permanent crash or partition, and a
 * run without a violation may owe that to a fault or to its timing.
 */
import { searchFaultText } from '../explore/faults/describe-fault';
import type { SearchFault } from '../explore/faults/search-fault';
import type { Goal } from '../explore/goal';
import type { FaultSpec, WorldSpec } from '../kernel/api/spec';
import { faultText, messageRuleText } from '../scenario/fault-text';
import { endFaults } from '../scenario/run/faults-ended';
import type { FaultEnd } from '../scenario/run/faults-ended';
import type { Scenario } from '../scenario/scenario';
import type { Trace } from '../trace/trace';
import { runControls } from './control-run';
import type { ControlRun, ControlRunResult } from './control-run';
import type { Lab } from './experiment';
import { findFaultEffect } from './fault-effect';
import type { FaultEffect } from './fault-effect';
import { checkLuck } from './luck';
import { missingWorkText, workOf } from './missing-work';
import { violationEvents, violationsIn } from './property';
import { without } from './suspects';
import { findUnneededRemedy } from './unneeded-remedy';
import type { Rescheduling } from './unneeded-remedy';

/** A violation that the run has without one of its faults. */
interface AvoidedViolation {
  readonly fault: FaultSpec;
  readonly text: string;
}

/** The reasons to doubt a run without a violation. */
export interface Doubts {
  /** The indices of the faults that may hide a violation. */
  readonly faults: readonly number[];
  /** A violation of the earlier run, which this run avoids with settings that are no known remedy. */
  readonly goal?: Goal | undefined;
  /** With a `goal`: the types of message that only this run sends. */
  readonly addedMessages?: readonly string[];
  /** The remedies that this run may not need, because it has other changes too. */
  readonly controls?: readonly ControlRun[];
  /** The indices of the added faults, if the run has other changes too. */
  readonly extraFaults?: readonly number[];
  /** Set if the user has moved or removed an operation of a run that a remedy protects. */
  readonly rescheduling?: Rescheduling | undefined;
}

/** The result of a short search for the `goal` of the doubts. */
export interface Recurrence {
  /** When the violation recurs, as the words after “recurs”. Undefined if it does not, which is no proof. */
  readonly condition: string | undefined;
}

/** Plain data, so a worker can return it. */
export interface CounterExperiment {
  readonly faultEnds: readonly FaultEnd[];
  readonly avoided?: AvoidedViolation | undefined;
  readonly missingWork?: string | undefined;
  readonly recurrence?: Recurrence | undefined;
  readonly controls?: readonly ControlRunResult[];
  readonly faultEffect?: FaultEffect | undefined;
  readonly unneededRemedy?: string | undefined;
}

export const NO_COUNTER_EXPERIMENT: CounterExperiment = { faultEnds: [] };

/** Max number of faults that are removed in turn. */
const MAX_REMOVED = 8;
/** The number of events that the search for a recurrence may simulate, and its max number of runs. */
const SEARCH_EVENTS = 25_000;
const MAX_SCHEDULES = 150;

/** A quick check, which saves most outcomes a job. */
export function needsCounterExperiment(
  { scenario, trace }: { readonly scenario: Scenario; readonly trace: Trace },
  { faults, goal, controls = [], extraFaults = [], rescheduling }: Doubts,
): boolean {
  if (controls.length > 0 || extraFaults.length > 0 || rescheduling !== undefined) return true;
  if (violationEvents(trace).length === 0) return faults.length > 0 || goal !== undefined;
  return scenario.world.faults.some(({ kind }) => kind === 'crash' || kind === 'partition');
}

export function* runCounterExperiment(lab: Lab, doubts: Doubts): Generator<void, CounterExperiment> {
  const controls = yield* runControls(lab, doubts.controls ?? []);
  const faultEffect = yield* findFaultEffect(lab, doubts.extraFaults ?? []);
  const unneededRemedy = doubts.rescheduling && (yield* findUnneededRemedy(lab, doubts.rescheduling));
  return { ...(yield* varyFaults(lab, doubts)), controls, faultEffect, unneededRemedy };
}

function* varyFaults(lab: Lab, doubts: Doubts): Generator<void, CounterExperiment> {
  // A scenario with a verdict was written for its faults, and explains them itself.
  if (lab.isAsWritten) return NO_COUNTER_EXPERIMENT;
  if (lab.violated.size > 0) return { faultEnds: yield* endFaults(lab) };
  const { faults, goal, addedMessages = [] } = doubts;
  const removal = yield* removeFaults(lab, faults);
  if (removal.avoided !== undefined || goal === undefined) return { faultEnds: [], ...removal };
  // For a user's code, only the scenario's search gives a verdict.
  if (lab.scenario.world.model.sources !== undefined)
    return { faultEnds: [], ...removal, recurrence: { condition: undefined } };
  const condition = (yield* searchRecurrence(lab, goal)) ?? (yield* delayMessages(lab, goal, addedMessages));
  return { faultEnds: [], recurrence: { condition } };
}

function* searchRecurrence({ scenario, trace }: Lab, goal: Goal): Generator<void, string | undefined> {
  if (trace.length > SEARCH_EVENTS) return undefined;
  const failure = yield* checkLuck(scenario, [goal], Math.min(MAX_SCHEDULES, SEARCH_EVENTS / trace.length));
  if (failure?.goal === undefined) return undefined;
  const { faults } = failure;
  return faults.length === 0 ? 'with one fault fewer' : exampleCondition(faults, scenario.world);
}

/** The duration of a fault is not minimized, so it must not read as a threshold. */
function exampleCondition(faults: readonly SearchFault[], world: WorldSpec): string {
  return `if, for example, ${faults.map((fault) => exampleText(fault, world)).join(', and ')}`;
}

/** Names a message by the noun of its captions. An ordinal counts one type, so a noun of several types is not used. */
function exampleText(fault: SearchFault, { model: { messages } }: WorldSpec): string {
  if (!('type' in fault) || fault.type === undefined) return searchFaultText(fault);
  const noun = messages[fault.type]?.noun;
  const isUnique = Object.values(messages).filter((each) => each.noun === noun).length === 1;
  return faultText(fault, { message: isUnique ? messageRuleText(fault, noun) : undefined });
}

/** Background work, such as read repair, may only win a race. It sends several messages, so one fault can't show that. */
function* delayMessages(lab: Lab, goal: Goal, types: readonly string[]): Generator<void, string | undefined> {
  const { scenario, trace } = lab;
  if (goal.needsEnd || !lab.affords(types.length)) return undefined;
  // Half of the run leaves time for the operations that wait for these messages.
  const byUs = Math.ceil(trace.t[trace.length - 1]! / 2_000) * 1_000;
  for (const type of types) {
    const fault: FaultSpec = { kind: 'delay', type, byUs };
    const world = { ...scenario.world, faults: [...scenario.world.faults, fault] };
    const trial = yield* lab.run(world);
    if (trial !== undefined && violationsIn({ scenario, trace: trial.trace }).some(({ id }) => id === goal.id))
      return exampleCondition([fault], world);
  }
  return undefined;
}

/** Runs without each suspect in turn. The last one comes first, because a what-if appends its fault. */
function* removeFaults(
  lab: Lab,
  suspects: readonly number[],
): Generator<void, Pick<CounterExperiment, 'avoided' | 'missingWork'>> {
  const { scenario } = lab;
  const removed = suspects.slice(-MAX_REMOVED).reverse();
  if (!lab.affords(removed.length)) return {};
  let missingWork: string | undefined;
  for (const index of removed) {
    const world = without(scenario.world, [{ of: 'fault', index }]);
    const trial = yield* lab.run(world);
    if (trial === undefined) continue;
    missingWork ??= missingWorkText(lab.trace, workOf(world, trial.trace));
    const [violation] = violationsIn({ scenario: { ...scenario, world }, trace: trial.trace });
    if (violation !== undefined)
      return { avoided: { fault: scenario.world.faults[index]!, text: violation.text }, missingWork };
  }
  return { missingWork };
}
