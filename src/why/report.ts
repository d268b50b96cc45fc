/** The complete explanation of a scenario's run, for the command line and for exports. */
import { detailSuffix } from '../base/wording/rule-detail';
import type { DesignChange, Remedies, WhyAnswer, WhySentence } from '../rpc/why';
import { recoveryText } from '../scenario/run/recovery';
import type { Scenario } from '../scenario/scenario';
import { remedyGroups } from '../trace/labels/remedy-groups';
import { asSentence } from '../trace/labels/wording';
import { recoveriesOf } from '../trace/lesson';
import type { Trace } from '../trace/trace';
import { findCauses } from './causes';
import { caveatsOf } from './caveats';
import { createLab } from './experiment';
import type { Lab } from './experiment';
import { runOutcome } from './outcome/outcome';
import type { ObservedOutcome } from './outcome/observed-outcome';
import { effectLines, stateOutcome } from './outcome/wording';
import { firstViolation, violationAt, writtenFailure } from './property';
import type { Violation } from './property';
import { NO_REMEDIES, findRemedies, findSafeguards } from './remedies';
import type { Steps } from './steps';
import { answerWhy } from './why';
import type { Proven } from './why';

interface WithOutcome {
  /** Absent in a report about one step. */
  readonly outcome?: ObservedOutcome;
}

interface Explained extends Proven, WithOutcome {
  readonly remedies: Remedies;
}

interface Safe extends WithOutcome {
  readonly violation?: undefined;
  /** The scenario's own sentence for a failure that no invariant describes. */
  readonly failure?: string;
  /** The reasons why the run may still be unsafe. */
  readonly caveats?: readonly string[];
  /** How a longer run resolves each violation at the end of this one. */
  readonly recoveries?: readonly string[];
  /** The first of those violations. */
  readonly recovered?: Violation | undefined;
  readonly safeguards: readonly DesignChange[];
}

/** The part of a report that needs further runs. It is plain data. */
export type Experiments = Explained | Safe;
export type WhyReport = (Explained & { readonly answer: WhyAnswer }) | Safe;

/** Explains `violation`, by default the one that the scenario is about. */
export function* reportOf(
  scenario: Scenario,
  trace: Trace,
  steps: Steps,
  violation?: Violation,
): Generator<void, WhyReport> {
  return reportFrom(yield* runExperiments(createLab(scenario, trace), violation), trace, steps);
}

export function* runExperiments(lab: Lab, violation?: Violation): Generator<void, Experiments> {
  return yield* withRemedies(lab, yield* diagnose(lab, violation));
}

/** Adds the remedies of a violation. For a user's code, each one needs a search. */
export function* withRemedies<T extends Experiments>(lab: Lab, found: T): Generator<void, T> {
  return found.violation === undefined ? found : { ...found, remedies: yield* findRemedies(lab, found.violation) };
}

/** Runs all experiments except those of `withRemedies`. */
export function* diagnose(lab: Lab, violation?: Violation): Generator<void, Experiments> {
  if (violation !== undefined) return yield* experimentsOn(lab, violation);
  const { scenario, trace } = lab;
  const outcome = yield* runOutcome(lab);
  return { ...(yield* experimentsOn(lab, firstViolation(scenario, trace))), outcome };
}

function* experimentsOn(lab: Lab, violation: Violation | undefined): Generator<void, Experiments> {
  if (violation?.recovery !== undefined)
    return { recoveries: [violation.recovery], recovered: violation, safeguards: [] };
  if (violation === undefined) {
    const [first] = recoveriesOf(lab.trace);
    const recovered = first && violationAt(lab.scenario, lab.trace, first.event);
    const failure = writtenFailure(lab.scenario, lab.trace);
    return {
      ...(failure && { failure: failure.text }),
      caveats: caveatsOf(lab.scenario, lab.trace),
      recoveries: recoveryLines(lab.trace),
      recovered,
      safeguards: yield* findSafeguards(lab),
    };
  }
  return { violation, causes: yield* findCauses(lab, violation), remedies: NO_REMEDIES };
}

/** States an event once, if several invariants wait for it. */
function recoveryLines(trace: Trace): string[] {
  return recoveriesOf(trace).map((each, k, all) => (each.text === all[k - 1]?.text ? each.sequel : recoveryText(each)));
}

export function reportFrom(found: Experiments, trace: Trace, steps: Steps): WhyReport {
  if (found.violation === undefined) return found;
  return { ...found, answer: answerWhy(trace, found.violation.event, steps.isShown, found) };
}

/** Starts with `verdict`, and omits the lines that only repeat a part of it. */
export function whyLines(report: WhyReport, steps: Steps, verdict?: string): string[] {
  const lines = reportLines(report, steps, verdict);
  return verdict === undefined
    ? lines
    : [verdict, ...lines.filter((line) => !line.endsWith('.') || !verdict.includes(line))];
}

/** Omits the violation of a longer run if the verdict states it. */
function outcomeLines(outcome: ObservedOutcome, verdict: string | undefined): string[] {
  const { safety } = outcome;
  const isStated = safety.kind === 'later' && verdict?.includes(safety.text) === true;
  return isStated ? effectLines({ ...outcome, later: undefined }) : [stateOutcome(outcome).text];
}

function reportLines(report: WhyReport, steps: Steps, verdict: string | undefined): string[] {
  const { outcome } = report;
  const [effects, assumptions] = outcome
    ? [effectLines(outcome), outcome.assumptions.map(({ text }) => text)]
    : [[], []];
  if (report.violation === undefined) {
    const { failure, caveats = [], recoveries = [], safeguards } = report;
    const stated = outcome && recoveries.length === 0 ? outcomeLines(outcome, verdict) : [...recoveries, ...effects];
    return [
      ...(failure === undefined ? [] : [failure]),
      ...caveats,
      ...stated,
      ...assumptions,
      ...changeLines(safeguards[0]?.isRemedy ? 'What prevents it' : 'What would break it', safeguards),
    ];
  }
  const { violation, answer, causes, remedies } = report;
  const { id, event, text, costOf } = violation;
  const detail = detailSuffix(id, text);
  return [
    ...(costOf === undefined
      ? [...(causes.assumptions ?? []), `Step ${steps.stepOf(event)} violates ${id}${detail}.`]
      : [costOf, `The remaining cost is a violation of ${id} in step ${steps.stepOf(event)}${detail}.`]),
    ...(causes.afterFaults === undefined ? [] : [causes.afterFaults]),
    ...effects,
    ...(causes.assumptions?.length ? [] : assumptions),
    ...answerLines(answer, steps),
    ...remedyGroups(remedies.changes, costOf !== undefined).flatMap(({ heading, changes }) =>
      changeLines(heading, changes),
    ),
    ...(remedies.remarks.length === 0 ? [] : ['', ...remedies.remarks]),
  ];
}

/** Returns no lines if the chain has only the step itself. */
export function answerLines(answer: WhyAnswer, steps: Steps): string[] {
  const { sentences, otherCauses, remarks } = answer;
  const isInStep = ({ event }: WhySentence): boolean => steps.stepOf(event) === steps.stepOf(answer.event);
  if (otherCauses.length + remarks.length === 0 && sentences.every(isInStep)) return [];
  return [
    '',
    'Why',
    ...otherCauses.map(({ text, proof }) => `- ${asSentence(text)} ${proof}.`),
    ...sentences.map(
      ({ event, text, cause }) =>
        `- Step ${steps.stepOf(event)}: ${asSentence(text)}${cause ? ` ${cause.proof}.` : ''}`,
    ),
    ...remarks,
  ];
}

function changeLines(heading: string, changes: readonly DesignChange[]): string[] {
  return changes.length === 0 ? [] : ['', heading, ...changes.map(({ lead, text }) => `- ${lead} ${text}`)];
}
