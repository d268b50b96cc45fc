/** Decides whether a finished run is the one that the verdict of its scenario describes. */
import { deepEqual } from '../../base/plain';
import type { Plain } from '../../base/plain';
import { KIND } from '../../kernel/event';
import type { EventDetails } from '../../kernel/event';
import type { World } from '../../kernel/world';
import { displayedDetail } from '../../trace/labels/violation';
import type { Sentence } from '../../trace/lesson';
import { find, matches } from '../../trace/match';
import { kindOfFlags, resultOf } from '../../trace/sentence';
import { labelOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { bundledRemedyOf } from '../bundled-remedy';
import { bundledSentence } from '../bundled-verdict';
import { verdictOfSetup } from '../narration';
import { includedAt } from '../parse/locations';
import { FAILURE_KINDS } from '../scenario';
import type { Expectation, Scenario, ScenarioNote } from '../scenario';
import { startJudging } from './expect';
import type { ExpectationResult } from './expect';
import { runCoverageOf } from './unchecked';
import { unmatchedFaults } from './unmatched';
import { findHighlight } from './highlight';

/** The budget of one expectation, about 0.2 s. An expectation that needs more does not support a verdict. */
const MAX_SLICES = 100;
const STEPS_PER_SLICE = 2_000;

type Verdict = NonNullable<Scenario['verdict']>;

/** The event of a verdict, or the reason why the run does not show it. */
type Placement = { readonly event: number } | { readonly reason: string };

const WITHOUT_EVENT =
  'without "at", it describes a violation, and the run has none. Add "at" with the selector that Details shows for its event';
const OF_OTHER_SETUP = 'it was written for a bundled scenario with another setup. Rewrite it for this run';
const COLOUR_ADVICE = '"remedy: false" for a failure, or "neutral: true" for a trade-off';

/** Returns undefined without a verdict, and for a what-if or an experiment, which has another setup. */
export function placeVerdict(scenario: Scenario, world: World, trace: Trace): Placement | undefined {
  const { verdict } = scenario;
  if (verdict === undefined || world.over?.error !== undefined) return undefined;
  const { model: _model, ...actual } = world.spec;
  if (!deepEqual(actual as unknown as Plain, verdict.setup as unknown as Plain)) return undefined;
  if (world.over?.reason === 'limit') return { reason: 'the run stops at its limit' };
  if (hasLostItsFault(scenario, verdict, trace))
    return { reason: 'a fault of this variant has no effect, so the sentence may describe another run' };

  const unexpected = verdict.isFailure ? undefined : unexpectedViolation(trace, verdict.expect);
  if (unexpected !== undefined)
    return { reason: `the run violates "${unexpected}". If the sentence describes this run, add "remedy: false"` };

  const placement = findEvent(verdict, world, trace);
  if ('event' in placement && verdictOfSetup(scenario) === undefined) return { reason: OF_OTHER_SETUP };
  if ('event' in placement || verdict.at === undefined || kindOfFlags(verdict) !== 'remedy') return placement;
  return { reason: `${placement.reason}. The sentence will be green, unless you add ${COLOUR_ADVICE}` };
}

function findEvent({ at, expect }: Verdict, world: World, trace: Trace): Placement {
  const results = leadingMetResults(expect, world, trace);
  if (results.length < expect.length)
    return { reason: `the run does not confirm item ${results.length + 1} of "expect"` };
  if (at !== undefined) {
    const event = find(trace, at);
    return event >= 0 ? { event } : { reason: '"at" matches no event of this run' };
  }
  const expectedFailure = results[expect.findIndex(({ kind }) => FAILURE_KINDS.includes(kind))];
  const event = expectedFailure?.event ?? find(trace, { kind: 'violation' });
  if (event >= 0) return { event };
  return { reason: `${WITHOUT_EVENT}. The sentence will be green, unless you add ${COLOUR_ADVICE}` };
}

/**
 * An edit of the original changes the run of a variant. Without a hash of the setup, the evidence is a fault that was
 * written in the same variant as the verdict, and has no effect.
 */
function hasLostItsFault(scenario: Scenario, { hasSetupHash, span }: Verdict, trace: Trace): boolean {
  const { extended = [], faultSpans } = scenario;
  const file = includedAt(extended, span.start);
  const isInVariant = file !== extended.at(-1);
  if (hasSetupHash || !isInVariant) return false;
  return unmatchedFaults(scenario, trace).some(({ fault }) => includedAt(extended, faultSpans[fault]!.start) === file);
}

export function verdictSentence(verdict: Verdict, notes: Scenario['notes'], trace: Trace, event: number): Sentence {
  const { text, result } = verdict;
  const noted = notes
    .flatMap((note) => (note.at === undefined ? [] : find(trace, note.at)))
    .filter((each) => each >= 0);
  const subjects = notes.flatMap((note) => subjectsOf(note, trace));
  const background = verdict.background?.flatMap((rule) =>
    rule.nth === undefined ? matches(trace, rule) : find(trace, rule),
  );
  const highlight = verdict.highlight && findHighlight(verdict.highlight, trace, event, trace.length - 1);
  const usesCaption = result === undefined && resultOf({ text }) === '' && trace.kind[event] !== KIND.violation;
  return {
    event,
    text,
    kind: kindOfFlags(verdict),
    ...(highlight && { highlight }),
    ...(background && { background }),
    ...(result !== undefined && { result }),
    ...(usesCaption && { usesCaption }),
    ...(noted.length > 0 && { noted }),
    ...(subjects.length > 0 && { subjects }),
  };
}

function subjectsOf({ at, highlight }: ScenarioNote, trace: Trace): readonly number[] {
  if (at === undefined || highlight === undefined) return [];
  return findHighlight(highlight, trace, find(trace, at), trace.length - 1)?.events ?? [];
}

/** Returns the verdict of the bundled remedy that has the same run, if there is one. */
export function bundledRemedySentence({ spec, over }: World, trace: Trace): Sentence | undefined {
  return bundledRemedyOf(spec) === undefined || over?.reason === 'limit' ? undefined : bundledSentence(spec, trace);
}

/** Without a verdict, a diagram concludes with its first violation. Returns the expected one, if that is a later one. */
export function laterExpectedViolation(expect: readonly Expectation[], trace: Trace): Sentence | undefined {
  const name = expect.find((each) => each.kind === 'violated')?.invariant;
  const event = name === undefined ? -1 : find(trace, { kind: 'violation', name });
  if (event < 0 || event === find(trace, { kind: 'violation' })) return undefined;
  return { event, text: (displayedDetail(trace, event) as EventDetails['violation']).detail, kind: 'failure' };
}

export function meetsExpectations(expect: readonly Expectation[], world: World, trace: Trace): boolean {
  return leadingMetResults(expect, world, trace).length === expect.length;
}

/** Returns the results of the expectations before the first unmet one. */
function leadingMetResults(expect: readonly Expectation[], world: World, trace: Trace): ExpectationResult[] {
  const coverage = runCoverageOf(world);
  const results: ExpectationResult[] = [];
  for (const expectation of expect) {
    const result = judgeInBudget(expectation, trace, coverage);
    if (result?.ok !== true) break;
    results.push(result);
  }
  return results;
}

/** Whether the run contradicts an expectation. One that exceeds its budget is neither met nor refuted. */
export function refutesExpectation(expect: readonly Expectation[], world: World, trace: Trace): boolean {
  const coverage = runCoverageOf(world);
  return expect.some((expectation) => judgeInBudget(expectation, trace, coverage)?.ok === false);
}

function judgeInBudget(
  expectation: Expectation,
  trace: Trace,
  coverage: ReturnType<typeof runCoverageOf>,
): ExpectationResult | undefined {
  const job = startJudging(expectation, trace, coverage);
  for (let slice = 0; slice < MAX_SLICES; slice++) if (job.advance(STEPS_PER_SLICE)) break;
  return job.verdict;
}

function unexpectedViolation(trace: Trace, expect: readonly Expectation[]): string | undefined {
  const expected = new Set(
    expect.flatMap((each) => {
      if (each.kind === 'event') return each.rule.kind === 'violation' ? [each.rule.name] : [];
      return each.kind === 'violated' ? [each.invariant] : [];
    }),
  );
  for (let i = 0; i < trace.length; i++)
    if (trace.kind[i] === KIND.violation && !expected.has(labelOf(trace, i))) return labelOf(trace, i);
  return undefined;
}
