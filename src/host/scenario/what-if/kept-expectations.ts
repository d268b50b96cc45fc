/** The expectations of a kept what-if. Independent of VS Code. */
import type { Draft } from '../../../scenario/edit/draft';
import { judge } from '../../../scenario/run/expect';
import type { ScenarioValue } from '../../../scenario/schema/scenario';
import { find, matches } from '../../../trace/match';
import { labelOf } from '../../../trace/trace';
import { checkerOf } from '../../../why/checkers';
import { ruleOf } from '../../../why/outcome/protection';
import type { LiveRun } from '../../view/feed';
import { unmetExpectations } from './contradiction';

export type ExpectationValue = NonNullable<ScenarioValue['expect']>[number];

/**
 * Returns the expectations that the run meets. A consistency property is checked only if an expectation names it, so
 * an unmet one is inverted instead of dropped, unless its check is undecided.
 */
export function keptExpectations({ scenario, value }: Draft, run: LiveRun): ExpectationValue[] {
  const unmet = unmetExpectations(scenario, run);
  return (value.expect ?? []).flatMap((written, index) => {
    if (!unmet.includes(index)) return [written];
    const expectation = scenario.expect[index]!;
    const checker = checkerOf(expectation);
    if (checker === undefined) return [];
    const inverse = checker.holds.kind === expectation.kind ? checker.fails : checker.holds;
    if (!judge([inverse], run.trace)[0]!.ok) return [];
    // The kind of such an expectation is its key in the file.
    return [{ [inverse.kind]: written[expectation.kind as keyof ExpectationValue] } as ExpectationValue];
  });
}

/**
 * The tracks of a scenario without a violation follow its first expectation. So a variant with controls that keeps the
 * rule of its original expects that rule first.
 */
export function withRuleFirst(expectations: ExpectationValue[], run: LiveRun, original: LiveRun): ExpectationValue[] {
  const { controls, world } = original.scenario!;
  const hasRemedyTracks = controls !== undefined && world.model.sources === undefined;
  if (!hasRemedyTracks || find(run.trace, { kind: 'violation' }) >= 0) return expectations;
  const [id] = ruleOf({ scenario: original.scenario!, trace: original.trace }).properties;
  const invariant = world.model.invariants.find((each) => each.id === id);
  // An expectation of an opt-in invariant could change the run.
  if (invariant === undefined || invariant.isOptIn?.(world.params) === true) return expectations;
  if (run.trace.lesson?.hasChecked?.([invariant.id]) !== true) return expectations;
  if (expectations.find((each) => 'holds' in each)?.holds === id) return expectations;
  return [{ holds: invariant.id }, ...expectations.filter((each) => !('holds' in each) || each.holds !== id)];
}

/** A verdict that is no failure applies only if each violation is expected, such as a replica that is behind. */
export function withAcceptedViolations(expectations: ExpectationValue[], { trace }: LiveRun): ExpectationValue[] {
  const violated = [...new Set(matches(trace, { kind: 'violation' }).map((event) => labelOf(trace, event)))];
  const unexpected = violated.filter((id) => !expectations.some((each) => 'violated' in each && each.violated === id));
  return [...expectations, ...unexpected.map((id) => ({ violated: id }))];
}
