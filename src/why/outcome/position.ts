/** The result of one position of a control. It describes the run that the what-if of this position draws. */
import type { Control, PositionResult } from '../../base/control';
import type { Draft } from '../../scenario/edit/draft';
import { editScenario } from '../../scenario/edit/edit-scenario';
import { endFaults } from '../../scenario/run/faults-ended';
import { continuedMilestones } from '../../scenario/run/milestones';
import { advance, startRun } from '../../scenario/run/run';
import { isUnsupportedSetup } from '../../scenario/run/unsupported-setup';
import type { Scenario } from '../../scenario/scenario';
import type { ResultBar } from '../../trace/compare/stated-outcome';
import { NO_COUNTER_EXPERIMENT } from '../counter-experiment';
import { createLab } from '../experiment';
import { extraFaults, findFaultEffect } from '../fault-effect';
import type { Baseline } from './baseline';
import { consequenceUs, scenarioExtendedTo } from './consequence';
import { judgeRun } from './judge';
import { safetyOf } from './safety';
import type { ObservedRun } from './safety';
import { verdictOf } from './verdict';

/** Plain data, so a worker can return it. */
export interface JudgedPosition {
  readonly result: PositionResult;
  readonly bar?: ResultBar;
  /** The `until` that includes the consequence of the change. */
  readonly untilUs: number;
  readonly events: number;
}

export const CANNOT_RUN: JudgedPosition = { result: 'invalid', untilUs: 0, events: 0 };

const STEPS_PER_SLICE = 20;

/** Returns undefined if the scenario is invalid with these values. */
export function draftAt(draft: Draft, controls: readonly Control[], positions: readonly number[]): Draft | undefined {
  const edited = editScenario(draft, { do: 'set-controls', controls, positions });
  if (edited.ok) return edited.draft;
  return edited.code === 'no-change' ? draft : undefined;
}

export function* judgePosition(changed: Scenario, baseline: Baseline): Generator<void, JudgedPosition> {
  try {
    const longer = yield* continuedMilestones(changed);
    const run = startRun(scenarioExtendedTo(changed, consequenceUs(longer, baseline.longer)));
    while (!advance(run, STEPS_PER_SLICE)) yield;
    if (run.world.over!.reason === 'error') return CANNOT_RUN;
    return yield* judgeFinished({ scenario: run.scenario, trace: run.trace, longer }, baseline);
  } catch (error) {
    if (isUnsupportedSetup(error)) return CANNOT_RUN;
    throw error;
  }
}

export function* judgeFinished(run: ObservedRun, baseline: Baseline): Generator<void, Required<JudgedPosition>> {
  const { scenario, trace } = run;
  const { safety, current: violations } = safetyOf(run, undefined, NO_COUNTER_EXPERIMENT);
  const added = violations.length > 0 ? [] : extraFaults(scenario.world.faults, baseline.faults);
  const effect = added.length === 0 ? undefined : yield* findFaultEffect(createLab(scenario, trace), added);
  const mayRecover = run.longer !== undefined && scenario.world.faults.some(({ kind }) => kind === 'partition');
  const faultEnds = mayRecover ? yield* endFaults(run) : [];
  const judgement = judgeRun(run, baseline, { safety, violations, faultEnds, effect });
  return {
    result: judgement.hasHarm ? `${judgement.grade} harm` : judgement.grade,
    bar: verdictOf(run, baseline, judgement),
    untilUs: scenario.world.untilUs,
    events: trace.length,
  };
}
