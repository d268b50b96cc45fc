/** Words the verdict of a run for which no author has written one. It needs no experiment, so a drag can show it. */
import { formatMoment } from '../../base/time';
import { faultEndClause } from '../../scenario/run/fault-end-wording';
import { nodeText } from '../../trace/labels/wording';
import { sentenceOf } from '../../trace/lesson';
import { resultOf } from '../../trace/sentence';
import type { Cause } from '../added-faults';
import { LINEARIZABLE } from '../checkers';
import type { Baseline } from './baseline';
import type { Clauses } from './clauses';
import { isTime } from './clients';
import type { Impact } from './impact';
import { losesWrite, ruleRecovery } from './judge';
import type { JudgedViolation, Judgement } from './judge';
import { changedResults, clientResult, durationResult, remainingError, unchangedResult } from './results';
import type { Result } from './results';
import type { ObservedRun } from './safety';

export interface Facts {
  readonly run: ObservedRun;
  readonly baseline: Baseline;
  readonly judgement: Judgement;
  readonly impact: Impact;
  readonly cause: Cause | undefined;
  /** The violation that explains the colour. */
  readonly violation: JudgedViolation | undefined;
}

export interface Wording {
  /** The first clause is the headline. */
  readonly clauses: Clauses;
  /** The result at the ring. */
  readonly result: Result;
  /** Whether the added faults have changed that result. */
  readonly isCaused: boolean;
}

export function generatedWording(facts: Facts): Wording {
  const failure = failureOf(facts);
  return failure === undefined ? resultWording(facts) : failureWording(facts, failure);
}

function failureOf({ run, baseline, judgement: { upcoming }, violation }: Facts): Result | undefined {
  if (violation !== undefined) return { ...violation, label: violationLabel(run, violation) };
  if (losesWrite(run)) return { text: 'an acknowledged write is lost' };
  if (upcoming !== undefined)
    return {
      text: `A longer run fails at ${formatMoment(upcoming.atUs)}: ${upcoming.text}`,
      label: 'a longer run fails',
    };
  const recovery = ruleRecovery(run, baseline.rule);
  return recovery && { ...recovery, label: 'the run ends here' };
}

export function violationLabel({ scenario, trace }: ObservedRun, { id, text, event }: JudgedViolation): string {
  if (id === LINEARIZABLE) return 'the history is not linearizable';
  const own = sentenceOf(trace);
  const invariant = scenario.world.model.invariants.find((each) => each.id === id);
  return invariant?.failure ?? resultOf(own?.event === event ? own : { text });
}

function failureWording(facts: Facts, failure: Result): Wording {
  const { run, baseline, impact, cause, violation } = facts;
  const isNew =
    violation === undefined ? baseline.writtenKind !== 'failure' : !baseline.violated.includes(violation.id);
  const [change = slowerOrFaster(facts), ...others] = changedResults(run.trace, impact, cause ? 'implied' : 'changed');
  const news = repeatsViolation(facts) ? undefined : change;
  const clauses = [failure.text, violation && recoveryText(violation), lostWriteText(facts)];
  if (news !== undefined) clauses.push(joined(cause, 'so', news), ...others.map(({ text }) => text));
  else if (cause !== undefined)
    clauses.push(
      isNew ? `This happens because ${cause.text}` : `${cause.text}, but the original run has this problem too`,
    );
  return { clauses: [...clauses, remainingError(impact)?.text], result: failure, isCaused: isNew };
}

/** Whether the only changed response is the one that the violation describes. */
function repeatsViolation({ impact: { clients }, violation }: Facts): boolean {
  const [first] = clients;
  if (clients.length !== 1 || first!.kind !== 'value' || first!.count > 1) return false;
  return first!.example.after!.returnedUs === violation?.atUs;
}

/** A lost write is named even if another violation comes first. */
export function lostWriteText({ run, judgement, violation }: Facts): string | undefined {
  const { invariants } = run.scenario.world.model;
  const losses = judgement.violations.filter(
    ({ id, severity }) => severity !== 'remark' && invariants.some((each) => each.id === id && each.isDurability),
  );
  return losses.includes(violation!) ? undefined : losses[0]?.text;
}

export function recoveryText({ faultEnd }: JudgedViolation): string | undefined {
  if (faultEnd === undefined) return undefined;
  const end = faultEndClause(faultEnd);
  if (!faultEnd.holdsAgain) return `This remains after ${end}`;
  return `This ends when ${end}${faultEnd.stillViolated.length > 0 ? ', but another guarantee is broken' : ''}`;
}

/** Leads with the first of these that the run has: a changed result, a failure that is gone, a changed duration. */
function resultWording(facts: Facts): Wording {
  const { run, baseline, judgement, impact, cause } = facts;
  const [held, error, time] = [heldResult(facts), remainingError(impact), slowerOrFaster(facts)];
  const [change = skippedWork(impact), ...others] = changedResults(run.trace, impact, cause ? 'implied' : 'changed');
  const remains = judgement.grade === 'violation' ? { text: 'the original problem remains' } : undefined;
  const lead = (link: Link, result: Result, ...rest: (Result | undefined)[]): Wording => ({
    clauses: [joined(cause, link, result), ...[...rest, remains].map((each) => each?.text)],
    result,
    isCaused: link === 'so',
  });

  const isRemedyCost =
    !impact.hasAddedFault && judgement.grade === 'protected' && impact.clients.some((each) => each.isWorse);
  if (change !== undefined) return lead('so', change, ...others, error, held, isRemedyCost ? time : undefined);
  if (held !== undefined && cause === undefined)
    return lead('so', { text: `In this run, ${held.text}`, label: held.text }, error ?? time);
  if (held !== undefined && judgement.effect?.hidesViolation === true) return lead('so', held, time);
  if (time !== undefined) return lead('so', time, held);
  if (error !== undefined && judgement.grade !== 'protected') return lead('and', error, held);
  const duration = baseline.rule.properties.length === 0 ? durationResult(impact) : undefined;
  if (duration !== undefined) return lead(impact.nodes?.kind === 'same-but-latency' ? 'so' : 'but', duration, error);
  const same = unchangedResult(run.trace, impact);
  return lead('but', { label: held?.text, ...same }, error, held);
}

type Link = 'so' | 'but' | 'and';

function joined(cause: Cause | undefined, link: Link, { text }: Result): string {
  return cause === undefined ? text : `${cause.text}, ${link} ${text}`;
}

function slowerOrFaster({ impact: { clients, after } }: Facts): Result | undefined {
  return clientResult(clients.filter(({ kind }) => isTime(kind)).slice(0, 1), after, 'implied');
}

function skippedWork({ skippedCrash }: Impact): Result | undefined {
  if (skippedCrash === undefined) return undefined;
  const node = nodeText(skippedCrash);
  return {
    text: `${node} never reaches the step at which it originally crashes`,
    label: 'the original crash does not happen',
  };
}

/** A check that has had nothing to check is no result. */
function heldResult(facts: Facts): Result | undefined {
  const { run, baseline, judgement } = facts;
  const { properties } = baseline.rule;
  const isBroken = judgement.grade === 'violation' || judgement.violations.some(({ id }) => id === properties[0]);
  const isChecked = judgement.isDecided && run.trace.lesson?.hasChecked?.(properties) === true;
  if (isBroken || !isChecked || !hasCheckedWork(facts)) return undefined;
  if (properties[0] === LINEARIZABLE) return { text: 'the history is linearizable' };
  const text = run.scenario.world.model.invariants.find(({ id }) => id === properties[0])?.held;
  return text === undefined ? undefined : { text };
}

function hasCheckedWork({ impact, judgement: { grade, hasHarm, effect } }: Facts): boolean {
  if (impact.lacksWork) return false;
  if (!impact.hasAddedFault) return !impact.hasNewError || grade === 'protected' || grade === 'price';
  if (effect?.hidesViolation === true) return !hasHarm;
  // A decision to abort is an error for the client, but the protocol has done its work.
  return !impact.hasNewError || impact.nodes?.kind === 'decision';
}
