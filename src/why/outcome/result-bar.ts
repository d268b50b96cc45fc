/** The colour and the first sentence of a verdict. They need no experiment, so a drag shows them at each position. */
import type { Grade } from '../../base/control';
import { formatMoment } from '../../base/time';
import { operationText } from '../../scenario/run/operation-wording';
import type { ResultBar } from '../../trace/compare/stated-outcome';
import { asSentence } from '../../trace/labels/wording';
import { LINEARIZABLE } from '../checkers';
import type { Baseline } from './baseline';
import { clientsText } from './client-wording';
import { clientDifferences, responseUs, slowestSuccess } from './clients';
import { losesWrite, ruleRecovery } from './judge';
import type { JudgedViolation, Judgement } from './judge';
import type { Rule } from './protection';
import { drawnMilestones } from './safety';
import type { ObservedRun } from './safety';

const KINDS: Partial<Record<Grade, ResultBar['kind']>> = { violation: 'failure', protected: 'remedy' };

export function resultBarOf(run: ObservedRun, baseline: Baseline, judgement: Judgement): ResultBar {
  const violation = mainViolation(judgement, baseline);
  const headline = asSentence(violation?.text ?? textWithoutViolation(run, baseline.rule, judgement));
  const kind = KINDS[judgement.grade] ?? 'neutral';
  return { kind, headline, text: headline, ...(violation && { violation: violation.event }) };
}

/** Selects a violation that explains the colour. One that the original run lacks has priority. */
function mainViolation({ grade, violations }: Judgement, { violated }: Baseline): JudgedViolation | undefined {
  if (grade === 'invalid' || grade === 'inconclusive' || grade === 'protected') return undefined;
  const causes = violations.filter(({ severity }) => severity === (grade === 'violation' ? 'failure' : 'price'));
  const added = causes.filter(({ id }) => !violated.includes(id));
  return added.find(({ faultEnd }) => faultEnd?.holdsAgain !== true) ?? added[0] ?? causes[0];
}

function textWithoutViolation(run: ObservedRun, rule: Rule, { grade, violations, upcoming }: Judgement): string {
  if (grade === 'invalid') return 'The run ends with an error in the code';
  if (losesWrite(run)) return 'An acknowledged write is lost';
  if (upcoming !== undefined) return `A longer run fails at ${formatMoment(upcoming.atUs)}: ${upcoming.text}`;
  const recovery = ruleRecovery(run, rule);
  if (recovery !== undefined) return recovery.text;
  if (grade === 'inconclusive') return 'This run is inconclusive, because it skips a fault, a response or a check';
  if (grade === 'violation') return ['The original problem remains', responseText(run)].filter(Boolean).join(', and ');
  if (violations.some(({ severity }) => severity === 'price')) return 'This run has no new failure';
  const result = rule.properties.length === 0 ? responseText(run) : heldText(run, rule);
  return `In this run, ${result ?? 'no safety guarantee is broken'}`;
}

function heldText({ scenario: { world }, trace }: ObservedRun, { properties }: Rule): string | undefined {
  if (trace.lesson?.hasChecked?.(properties) !== true) return 'the guarantee could not be checked';
  if (properties[0] === LINEARIZABLE) return 'the history is linearizable';
  return world.model.invariants.find(({ id }) => id === properties[0])?.held;
}

/** Describes the worst response: a failed one, or else the slowest. */
function responseText(run: ObservedRun): string | undefined {
  const milestones = drawnMilestones(run);
  const failures = clientDifferences(milestones, undefined);
  if (failures.length > 0) return clientsText(failures, milestones, 'implied');
  const slowest = slowestSuccess(milestones);
  return slowest && `${operationText(slowest)} takes ${formatMoment(responseUs(slowest))}`;
}

/** Whether the headline describes the responses, because no property explains the colour. */
export function statesResponse(run: ObservedRun, { properties }: Rule, { grade, violations }: Judgement): boolean {
  if (violations.length > 0 || grade === 'inconclusive' || losesWrite(run)) return false;
  return grade === 'violation' || properties.length === 0;
}
