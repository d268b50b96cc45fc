/** Runs a scenario as a test. Each expectation is a test case, and a failed one reports its causal stack. */
import { goalForInvariant } from '../explore/goal';
import { tryRun } from '../explore/runs/try-run';
import type { CodeProblem } from '../kernel/api/user-code';
import type { RunEnd } from '../kernel/world';
import { expectationText, judge, startJudging } from '../scenario/run/expect';
import type { JudgeJob, ExpectationResult } from '../scenario/run/expect';
import { startCounting, withSeed } from '../scenario/run/many-runs';
import type { ManyRuns } from '../scenario/run/many-runs';
import { expectsFailure, isOverRuns, SEARCH_HINT } from '../scenario/run/run-expectations';
import { advance, runUnjudged, sourcesOf, startRun } from '../scenario/run/run';
import type { ScenarioRun } from '../scenario/run/run';
import type { Expectation, Scenario, Span } from '../scenario/scenario';
import { isOverTable, judgeTable } from '../scenario/vary/over-table';
import { firstErrorIn } from '../scenario/vary/table';
import type { VaryTable } from '../scenario/vary/table';
import { runVaryTable } from '../scenario/vary/vary';
import { countText } from '../base/wording/count';
import { formatTime } from '../base/wording/time';
import { detailSuffix } from '../base/wording/rule-detail';
import { eventCaption } from '../trace/labels/caption';
import { recoveryAt } from '../trace/lesson';
import { find } from '../trace/match';
import { KIND } from '../trace/trace';
import type { EventDetails, Trace } from '../trace/trace';
import { causalStackOf } from './causal-stack';
import type { CausalFrame } from './causal-stack';
import { isPrematureCheck, limitOf, runCoverageOf } from '../scenario/run/unchecked';
import { reachesLimit } from '../trace/run-limit';
import { faultsWithoutEffect, unstartedOperations } from '../scenario/run/unmatched';
import { unreadClocks } from '../scenario/run/unread-clocks';
import { displayedDetail } from '../trace/labels/violation';

export interface TestCase {
  /** The expectation in scenario syntax, or `RUNS_TO_ITS_END`. */
  readonly text: string;
  readonly at?: Span;
  /** The case is skipped because its search reached the time limit. */
  readonly isUnfinished?: true;
  /** The case has failed only because a run stopped at a limit. */
  readonly isUnproven?: true;
  /** The verdict of a complete search without a failure. `message` then says what was tried. */
  readonly search?: 'passed' | 'warning';
  readonly outcome: 'passed' | 'failed' | 'skipped';
  /** The reason that the case failed or was skipped. */
  readonly message?: string;
  /** For a failure: the event that demonstrates it, and its causes. Absent if an expected event never occurred. */
  readonly event?: number;
  readonly past?: readonly CausalFrame[];
  /** The failing seed, if several were tried. */
  readonly seed?: number;
  /** An error in user code. Every case of the scenario then fails with it. */
  readonly error?: CodeProblem;
  /** On the last case of a run: the violations that no case checks, as `id at 130 ms: detail`. They fail no test. */
  readonly uncheckedViolations?: readonly string[];
}

export interface TestJob {
  /** Runs up to `maxSteps` steps. Returns true once there is a result. */
  advance(maxSteps: number): boolean;
  /** One case per expectation, in file order. Undefined until the job is done. */
  readonly cases: readonly TestCase[] | undefined;
}

/** The first case of a scenario without expectations. */
export const RUNS_TO_ITS_END = 'runs to its end';
const FILE_START: Span = { start: 0, end: 0 };
/** The expectations of a failure, with their opposites. */
const OPPOSITES: Partial<Record<Expectation['kind'], string>> = {
  violated: 'holds',
  notLinearizable: 'linearizable',
  notSession: 'session',
  notIsolation: 'isolation',
};

/** Whether a case has failed for another reason than a limit. */
export function isDisproven({ outcome, isUnproven }: Pick<TestCase, 'outcome' | 'isUnproven'>): boolean {
  return outcome === 'failed' && isUnproven !== true;
}

export function startTest(scenario: Scenario): TestJob {
  const run = startRun(scenario);
  const cases: TestCase[] = [];
  let judgeJob: JudgeJob | undefined;
  const tableRuns = runVaryTable(scenario);
  let table: VaryTable | undefined;
  let isDone = false;
  const errorInTable = (): CodeProblem | undefined => {
    const found = table && firstErrorIn(table);
    return found && { ...found.error, message: `${found.error.message} (${found.run})` };
  };
  return {
    advance(maxSteps) {
      if (isDone) return true;
      if (run.world.over === undefined) {
        advance(run, maxSteps);
        return false;
      }
      const error = run.world.over.error ?? errorInTable();
      if (error !== undefined) {
        cases.splice(0, cases.length, ...errorCases(scenario, error));
        isDone = true;
        return true;
      }
      const expectation = scenario.expect[cases.length];
      if (expectation === undefined) {
        if (cases.length === 0) cases.push(endCase(limitOf(run.world.over)), ...invariantCases(run));
        const unchecked = uncheckedIds(scenario).flatMap((id) => violationText(run.trace, run.world.over!, id) ?? []);
        if (unchecked.length > 0) cases.push({ ...cases.pop()!, uncheckedViolations: unchecked });
        isDone = true;
        return true;
      }
      if (isOverTable(expectation)) {
        if (table === undefined) {
          const { done, value } = tableRuns.next();
          if (done !== true) return false;
          table = value;
        }
        const { ok, unproven, detail } = judgeTable(expectation, table);
        cases.push({
          text: expectationText(expectation),
          at: expectation.span,
          ...(ok ? { outcome: 'passed' } : { outcome: 'failed', message: detail }),
          ...(unproven && { isUnproven: true }),
        });
        return false;
      }
      judgeJob ??= startJudging(expectation, run.trace, runCoverageOf(run.world));
      if (!judgeJob.advance(maxSteps)) return false;
      cases.push(caseOf(expectation, judgeJob.verdict!, run));
      judgeJob = undefined;
      return false;
    },
    get cases() {
      return isDone ? cases : undefined;
    },
  };
}

export function testScenario(scenario: Scenario): readonly TestCase[] {
  const job = startTest(scenario);
  while (!job.advance(100_000));
  return job.cases!;
}

/**
 * Tests consecutive seeds, starting at the scenario's. Each expectation must hold for all of them; a failure reports
 * the first failing seed.
 */
export function testSeeds(scenario: Scenario, runs: number): readonly TestCase[] {
  if (runs === 1) return testScenario(scenario);
  const hasExpectations = scenario.expect.length > 0;
  if (!hasExpectations && scenario.world.model.sources !== undefined) return testWithoutExpectations(scenario, runs);
  const job = startCounting(scenario, runs);
  while (!job.advance(100_000));
  const result = job.result();
  const { error, seeds } = result;
  if (error !== undefined)
    return errorCases(scenario, { ...error, message: `${error.message} (with seed ${seeds.to})` });
  const cases = hasExpectations ? casesOverSeeds(scenario, result) : [endCase(result.incomplete?.join(' '))];
  return withUnchecked(cases, uncheckedOverSeeds(scenario, result));
}

function casesOverSeeds(scenario: Scenario, { runs, expectations, incomplete = [] }: ManyRuns): readonly TestCase[] {
  const bySeed = new Map<number, readonly TestCase[]>();
  const casesOf = (seed: number): readonly TestCase[] => {
    const cases = bySeed.get(seed) ?? testScenario(withSeed(scenario, seed));
    bySeed.set(seed, cases);
    return cases;
  };
  return scenario.expect.map((expectation, i) => {
    const {
      held,
      failedSeeds: [seed],
      notChecked = 0,
      detail,
    } = expectations[i]!;
    const passed: TestCase = { text: expectationText(expectation), at: expectation.span, outcome: 'passed' };
    if (notChecked > 0 && seed === undefined)
      return { ...passed, outcome: 'failed', isUnproven: true, message: `not proven: ${incomplete.join(' ')}` };
    if (isOverRuns(expectation)) {
      if (runs < expectation.runs)
        return { ...passed, outcome: 'skipped', ...(detail === undefined ? {} : { message: detail }) };
      return held === runs
        ? passed
        : { ...passed, outcome: 'failed', ...(detail === undefined ? {} : { message: detail }) };
    }
    // A table performs its own runs, with the seed in the file.
    if (isOverTable(expectation)) return casesOf(scenario.world.seed)[i]!;
    if (seed === undefined) return passed;
    const failed = casesOf(seed)[i]!;
    return {
      ...failed,
      seed,
      message: `not met with ${runs - held - notChecked} of ${runs} seeds; with seed ${seed}: ${failed.message}`,
    };
  });
}

/** Tests a user's code. Returns the cases of the first seed that fails, or stops at a limit, or else of the scenario's seed. */
function testWithoutExpectations(scenario: Scenario, runs: number): readonly TestCase[] {
  const ownSeed = scenario.world.seed;
  const own = testScenario(scenario);
  let unproven: readonly TestCase[] | undefined;
  for (let seed = ownSeed; seed < ownSeed + runs; seed++) {
    const cases = seed === ownSeed ? own : testScenario(withSeed(scenario, seed));
    const { error } = cases[0]!;
    if (error !== undefined) return errorCases(scenario, { ...error, message: `${error.message} (with seed ${seed})` });
    if (cases.every(({ outcome }) => outcome !== 'failed')) continue;
    const withSeeds = cases.map((each) =>
      each.outcome === 'failed' ? { ...each, seed, message: `with seed ${seed}: ${each.message}` } : each,
    );
    if (cases.some(isDisproven)) return withSeeds;
    unproven ??= withSeeds;
  }
  return unproven ?? own;
}

/** A scenario of a user's code that expects nothing must keep all its invariants, as in a search. */
function invariantCases(run: ScenarioRun): TestCase[] {
  const { scenario, trace, world } = run;
  const limit = limitOf(world.over);
  const { sources, invariants } = scenario.world.model;
  if (sources === undefined) return [];
  return invariants.map(({ id }) => {
    const expectation: Expectation = { kind: 'holds', invariant: id, span: FILE_START };
    const verdict = judge([expectation], trace, { unchecked: new Map(), limit })[0]!;
    const goal = goalForInvariant(scenario, id)!;
    const recoversLater =
      !verdict.ok && limit === undefined && goal.needsEnd && tryRun(scenario, [], [goal]).broken === undefined;
    return caseOf(expectation, { ...verdict, ok: verdict.ok || recoversLater }, run);
  });
}

/** Returns the ids of the invariants that no case checks. */
function uncheckedIds({ expect, world: { model } }: Scenario): string[] {
  // `invariantCases` checks every invariant.
  if (expect.length === 0 && model.sources !== undefined) return [];
  const isNamed = (id: string): boolean => expect.some((each) => 'invariant' in each && each.invariant === id);
  return model.invariants.map(({ id }) => id).filter((id) => !isNamed(id));
}

/** Describes the first violation of an invariant, unless a longer run resolves it. */
function violationText(trace: Trace, end: RunEnd, id: string): string | undefined {
  const event = find(trace, { kind: 'violation', name: id });
  if (event < 0 || isPrematureCheck(trace, event, limitOf(end)) || recoveryAt(trace, event) !== undefined)
    return undefined;
  return `${id} at ${formatTime(trace.t[event]!)}${detailSuffix(id, eventCaption(trace, event))}`;
}

/** Describes each unchecked invariant's violation with the first seed that has one. */
function uncheckedOverSeeds(scenario: Scenario, { invariants }: ManyRuns): string[] {
  return uncheckedIds(scenario).flatMap((id) => {
    for (const seed of invariants.find((each) => each.id === id)!.failedSeeds) {
      const { trace, end } = runUnjudged(withSeed(scenario, seed));
      const text = violationText(trace, end, id);
      if (text !== undefined) return `${text} (with seed ${seed})`;
    }
    return [];
  });
}

/** Replaces the unchecked violations of the cases, which describe a single seed. */
function withUnchecked(cases: readonly TestCase[], violations: readonly string[]): readonly TestCase[] {
  return cases.map((each, i) => ({ ...each, uncheckedViolations: i === cases.length - 1 ? violations : [] }));
}

function errorCases({ expect }: Scenario, error: CodeProblem): TestCase[] {
  const { file, line, column } = error.location;
  const failure = { outcome: 'failed', message: `${file}:${line}:${column}: error: ${error.message}`, error } as const;
  return expect.length === 0
    ? [{ text: RUNS_TO_ITS_END, ...failure }]
    : expect.map((each) => ({ text: expectationText(each), at: each.span, ...failure }));
}

function endCase(limit: string | undefined): TestCase {
  return limit === undefined
    ? { text: RUNS_TO_ITS_END, outcome: 'passed' }
    : { text: RUNS_TO_ITS_END, outcome: 'failed', isUnproven: true, message: limit };
}

function caseOf(expectation: Expectation, verdict: ExpectationResult, run: ScenarioRun): TestCase {
  const { scenario, trace } = run;
  const { ok, undecided, unproven, event, detail, text } = verdict;
  const common = { text, at: expectation.span };
  if (undecided) return { ...common, outcome: 'skipped', ...(detail === undefined ? {} : { message: detail }) };
  if (ok) return { ...common, outcome: 'passed' };
  if (unproven) return { ...common, outcome: 'failed', isUnproven: true, message: detail! };
  return {
    ...common,
    outcome: 'failed',
    message:
      failureMessage(expectation, verdict, trace) +
      outdatedAdvice(expectation, scenario) +
      faultAdvice(run) +
      searchAdvice(expectation, scenario),
    ...(event < 0 ? {} : { event, past: causalStackOf(trace, event, scenario, sourcesOf(run)) }),
  };
}

/** Lists the faults and operations without effect. A fix of the user's code often prevents a fault, which is no mistake. */
function faultAdvice({ scenario, trace }: ScenarioRun): string {
  if (scenario.world.model.sources !== undefined || reachesLimit(trace)) return '';
  const faults = faultsWithoutEffect(scenario, trace).map(({ fault, message }) => `\nFault ${fault + 1}: ${message}`);
  const clocks = unreadClocks(scenario, trace, true).map(({ message }) => `\nClock: ${message}`);
  const operations = unstartedOperations(scenario, trace).map(
    ({ item, message }) => `\nOperation ${item + 1}: ${message}`,
  );
  return [...faults, ...operations, ...clocks].join('');
}

/** A saved test repeats its search itself. */
function searchAdvice(expectation: Expectation, { foundBy }: Scenario): string {
  return expectsFailure(expectation) && foundBy === undefined ? `\n${SEARCH_HINT}` : '';
}

/** A counterexample expects its bug, so it fails once the user has fixed the code. */
function outdatedAdvice({ kind }: Expectation, { world }: Scenario): string {
  const opposite = OPPOSITES[kind];
  if (opposite === undefined || world.model.sources === undefined) return '';
  return `\nThis file expects a bug. If you have fixed it, delete the file, or replace \`${kind}:\` with \`${opposite}:\` to keep a regression test.`;
}

function failureMessage({ kind }: Expectation, { event, found, detail }: ExpectationResult, trace: Trace): string {
  const when = event < 0 ? '' : ` at ${formatTime(trace.t[event]!)}`;
  if (event >= 0 && trace.kind[event] === KIND.violation)
    return `it is violated${when}: ${(displayedDetail(trace, event) as EventDetails['violation']).detail}`;
  if (detail !== undefined) return `${detail}${when === '' ? '' : ` (${when.slice(4)})`}`;
  if (kind === 'violated') return 'it is never violated';
  return found === 0
    ? 'no event matches'
    : `${countText(found, 'event')} ${found === 1 ? 'matches' : 'match'}, the first${when}`;
}
