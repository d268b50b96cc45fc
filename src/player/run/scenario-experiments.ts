/** The expensive parts of a page that depend only on its scenario. Most of them need further runs. */
import type { Problem } from '../../base/problem';
import { MODELS } from '../../models/registry';
import type { DesignChange } from '../../rpc/why';
import type { Draft } from '../../scenario/edit/draft';
import { publishedWhatIfText, whatIfText } from '../../scenario/edit/what-if';
import { startSpread } from '../../scenario/run/spread';
import { unmatchedProblems } from '../../scenario/run/unmatched';
import type { Scenario } from '../../scenario/scenario';
import type { SpreadData } from '../../trace/figures/data';
import { storyEvents } from '../../trace/story/story';
import type { Trace } from '../../trace/trace';
import { gestureOf } from '../../why/gesture';
import { hasParams } from '../../why/parameters';
import { reportOf, whyLines } from '../../why/report';
import type { WhyReport } from '../../why/report';
import { stepsOf } from '../../why/steps';
import type { Steps } from '../../why/steps';
import type { Remedy, Run } from '../deck';
import type { ResultCache } from '../results/result-cache';
import { runWhatIf } from './what-if';

const MAX_PAIRED_EVENTS = 600;

/** `trace` is a recording or the run of `draft`, and `noted` lists its events with a note. */
export function cachedStepsOf(
  draft: Draft | undefined,
  trace: Trace,
  noted: readonly number[],
  cache: ResultCache,
): Steps {
  if (draft === undefined || !hasBundledModel(draft)) return stepsOf(trace, noted);
  return stepsOf(
    trace,
    noted,
    cache.once([draft.text, draft.value, 'story', noted], () => storyEvents(trace, noted)),
  );
}

/** What a page uses of a run's report. The report itself cannot be stored, because its parts refer to each other. */
export interface WhyResult {
  /** The causes of the violation, and what prevents it. Absent if the run has no violation. */
  readonly lines: readonly string[] | undefined;
  /** The changes that prevent the violation, or else the safeguards of the run. */
  readonly changes: readonly DesignChange[];
}

/** `trace` is the run of `draft`, and `steps` are its steps with notes on the events `noted`. */
export function whyResultOf(
  draft: Draft,
  trace: Trace,
  { steps, noted }: { readonly steps: Steps; readonly noted: readonly number[] },
  cache: ResultCache,
): Generator<void, WhyResult> {
  return oncePerDraft(cache, draft, ['why', noted], function* () {
    return whyResultFrom(yield* reportOf(draft.scenario, trace, steps), steps);
  });
}

export function whyResultFrom(report: WhyReport, steps: Steps): WhyResult {
  return report.violation
    ? { lines: whyLines(report, steps), changes: report.remedies.changes }
    : { lines: undefined, changes: report.safeguards };
}

export function spreadsOf(draft: Draft, trace: Trace, cache: ResultCache): Generator<void, [number, SpreadData][]> {
  return oncePerDraft(cache, draft, ['spreads'], () => runSpreads(draft.scenario, trace));
}

/** Returns the run of the first change that has parameters. The code of a user's protocol cannot run here. */
export function* changedRemedy(
  draft: Draft,
  changes: readonly DesignChange[],
  cache: ResultCache,
): Generator<void, Remedy | undefined> {
  if (!hasBundledModel(draft)) return undefined;
  return yield* oncePerDraft(cache, draft, ['remedy', changes], () => runChanges(draft, changes));
}

/** The expectations name the consistency properties that the outcome reports. An edit updates the controls. */
export function whatIfScenarioOf(draft: Draft, cache: ResultCache): string {
  return cache.once([draft.text, draft.value, 'what-if'], () => publishedWhatIfText(draft, 'What-if', ['controls']));
}

/** Returns the warnings of a scenario's run, such as a fault without effect or a hidden verdict. */
export function runWarningsOf(draft: Draft, trace: Trace, cache: ResultCache): readonly Problem[] {
  const find = (): Problem[] =>
    unmatchedProblems(draft.text, draft.scenario, trace).filter(({ severity }) => severity === 'warning');
  return hasBundledModel(draft) ? cache.once([draft.text, draft.value, 'warnings'], find) : find();
}

/** Two long stories cannot be compared at a glance. */
export function isShort({ events }: Run): boolean {
  return events.length <= MAX_PAIRED_EVENTS;
}

/** The value of a draft includes its bases, but not the code of a user's protocol. */
function oncePerDraft<T>(
  cache: ResultCache,
  draft: Draft,
  inputs: readonly unknown[],
  job: () => Generator<void, T>,
): Generator<void, T> {
  return hasBundledModel(draft) ? cache.onceInSlices([draft.text, draft.value, ...inputs], job) : job();
}

function hasBundledModel({ scenario }: Draft): boolean {
  return MODELS.includes(scenario.world.model);
}

function* runSpreads(scenario: Scenario, { header }: Trace): Generator<void, [number, SpreadData][]> {
  const spreads: [number, SpreadData][] = [];
  for (const [index, figure] of (header.show?.figures ?? []).entries()) {
    if (figure.is !== 'spread') continue;
    const job = startSpread(scenario, figure);
    while (!job.advance(scenario.world.seed)) yield;
    spreads.push([index, job.data(scenario.world.seed)]);
  }
  return spreads;
}

function* runChanges(draft: Draft, changes: readonly DesignChange[]): Generator<void, Remedy | undefined> {
  for (const { params, lead, condition } of changes.filter(hasParams)) {
    yield;
    const response = runWhatIf({ scenario: whatIfText(draft, 'Remedy'), gesture: gestureOf({ params }) });
    if ('refusal' in response || !isShort(response.run)) continue;
    const { whatIf, ...run } = response.run;
    return { title: lead.replace(/\.$/, ''), run, outcome: whatIf!.verdict!.text, condition };
  }
  return undefined;
}
