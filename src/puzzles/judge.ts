/**
 * Judges an answer to a puzzle. It runs the bundled scenarios, never the reader's copies, and tries the most
 * likely failures first: no fault, every single fault, other seeds, pairs of faults, and then random schedules with more.
 */
import type { Problem } from '../base/problem';
import { baseName } from '../base/files/relative-path';
import { startExploring } from '../explore/explore';
import type { ExploreJob } from '../explore/explore';
import type { Goal } from '../explore/goal';
import type { SearchFault } from '../explore/faults/search-fault';
import { tryRun } from '../explore/runs/try-run';
import { minimize } from './failure';
import type { MinimalFailure } from './failure';
import { isModified, loadStage, withBundledModel, withSeed } from './stages';
import type { Stage, Submission } from './stages';
import { coverageText, failedVerdict, runningVerdict } from './verdict';
import type { PuzzleVerdict } from './verdict';

export interface JudgeJob {
  /** Runs up to `maxSchedules` schedules. Returns true once the verdict is final. To cancel, stop calling it. */
  advance(maxSchedules: number): boolean;
  readonly verdict: PuzzleVerdict;
}

/** The rounds in which each scenario runs with another seed, so that constant results fail. */
const EXTRA_ROUNDS = [1, 2, 3, 4, 5, 6];
/** The limit on schedules with two faults in one scenario. An answer with many steps can have millions. */
const MAX_PAIRS = 20_000;
/** The number of random schedules in each scenario. They reject an answer that only survives a few faults. */
const RANDOM_SCHEDULES = 100;

export function startJudging(submission: Submission): JudgeJob {
  const count = { schedules: 0 };
  const work = judge(submission, count);
  let verdict: PuzzleVerdict | undefined;
  return {
    advance(maxSchedules) {
      for (let i = 0; i < maxSchedules && verdict === undefined; i++) {
        const next = work.next();
        if (next.done === true) verdict = next.value;
      }
      return verdict !== undefined;
    },
    get verdict() {
      return verdict ?? runningVerdict(count.schedules);
    },
  };
}

interface Counter {
  schedules: number;
}

interface Counterexample {
  readonly stage: Stage;
  readonly faults: readonly SearchFault[];
  readonly goal: Goal;
}

/** Yields after each schedule. */
type Search = Generator<void, Counterexample | undefined>;

/**
 * An answer is solved if it passes with the bundled puzzle file, because a formatter may have changed the reader's copy.
 * Any other verdict comes from that copy, so that its run and its line numbers match the reader's files.
 */
function* judge(submission: Submission, count: Counter): Generator<void, PuzzleVerdict> {
  if (isModified(submission)) {
    const verdict = yield* searchForFailure(withBundledModel(submission), count);
    if (verdict.kind === 'solved') return verdict;
    count.schedules = 0;
  }
  return yield* searchForFailure(submission, count);
}

function* searchForFailure(submission: Submission, count: Counter): Generator<void, PuzzleVerdict> {
  const { puzzle, answer } = submission;
  const stages: Stage[] = [];
  for (const name of puzzle.scenarios) {
    const stage = loadStage(submission, name);
    if (!('scenario' in stage)) return loadError(submission, stage);
    const other = stage.scenario.world.model.answeredRoles?.find((role) => !puzzle.roles.includes(role));
    if (other !== undefined)
      return {
        kind: 'error',
        schedules: 0,
        text: `Not yet: the answer replaces the role ${other}, which belongs to the puzzle`,
      };
    stages.push(stage);
    yield;
  }
  const jobs = new Map(stages.map((stage) => [stage, startExploring(stage.scenario, stage.goals, stage.bounds)]));
  const faultFree = yield* runWithoutFaults(stages, [0], count);
  const single = faultFree === undefined ? yield* searchLevel(jobs, 1, Infinity, count) : undefined;
  if (single !== undefined) return failedVerdict(yield* smallestFailure(stages, single), answer, count.schedules);
  const found =
    faultFree ??
    (yield* runWithoutFaults(stages, EXTRA_ROUNDS, count)) ??
    (yield* searchLevel(jobs, 2, MAX_PAIRS, count)) ??
    (yield* searchAtRandom(stages, count));
  const { schedules } = count;
  if (found !== undefined)
    return failedVerdict(yield* minimize(found.stage, found.faults, found.goal), answer, schedules);
  const hasAllPairs = [...jobs.values()].every((job) => job.advance(0));
  const coverage = coverageText(stages, schedules, hasAllPairs);
  return isModified(submission)
    ? { kind: 'modified', schedules, text: `Not solved, because ${puzzle.model} was edited: ${coverage}` }
    : { kind: 'solved', schedules, text: `Solved: ${coverage}` };
}

/**
 * Compares the first failure with that of each other kind of single fault, and returns the shortest run. The order of
 * the search says nothing about which run shows the bug best. Earlier stages have passed.
 */
function* smallestFailure(stages: readonly Stage[], first: Counterexample): Generator<void, MinimalFailure> {
  let best = yield* minimize(first.stage, first.faults, first.goal);
  // An error in the code ends its run early, and each run that exhausts a limit of the sandbox can take seconds.
  if (best.shrunk.error !== undefined) return best;
  for (const stage of stages.slice(stages.indexOf(first.stage)))
    for (const kind of stage.bounds.only) {
      if (stage === first.stage && kind === first.faults[0]?.kind) continue;
      const job = startExploring(stage.scenario, stage.goals, { ...stage.bounds, faults: 1, only: [kind] });
      const found = yield* searchLevel(new Map([[stage, job]]), 1, Infinity, { schedules: 0 });
      if (found === undefined || found.goal.property.kind === 'error') continue;
      const failure = yield* minimize(stage, found.faults, found.goal);
      if (lengthOf(failure) < lengthOf(best)) best = failure;
    }
  return best;
}

function lengthOf({ scenario }: MinimalFailure): number {
  return tryRun(scenario, [], []).trace.length;
}

function loadError(submission: Submission, { message, inFile }: Problem): PuzzleVerdict {
  const error = { kind: 'error', schedules: 0 } as const;
  if (inFile === undefined) {
    const cause = isModified(submission) ? `${submission.puzzle.model} was edited, and ` : '';
    return { ...error, text: `Not yet: ${cause}the puzzle cannot run: ${message}` };
  }
  const { file, line } = inFile;
  return {
    ...error,
    text: `Not yet: line ${line} of ${baseName(file)} has an error: ${message}`,
    location: { file, line },
  };
}

/** Runs each stage without added faults. Round 0 has the seed of the scenario, and each other round has its own. */
function* runWithoutFaults(stages: readonly Stage[], rounds: readonly number[], count: Counter): Search {
  for (const round of rounds) {
    for (const each of stages) {
      const stage = withSeed(each, each.scenario.world.seed + 10 * round);
      const { broken, defect } = tryRun(stage.scenario, [], [...stage.goals, ...stage.faultFreeGoals]);
      count.schedules++;
      if (defect !== undefined) throw new Error(defect);
      if (broken !== undefined) return { stage, faults: [], goal: broken.goal };
      yield;
    }
  }
  return undefined;
}

function searchAtRandom(stages: readonly Stage[], count: Counter): Search {
  const start = ({ scenario, randomGoals, bounds }: Stage): ExploreJob =>
    startExploring(scenario, randomGoals, { ...bounds, faults: 0, isDeep: true, isSystematic: undefined });
  return searchLevel(new Map(stages.map((stage) => [stage, start(stage)])), Infinity, RANDOM_SCHEDULES, count);
}

/** Advances the search of each stage until it has tried all schedules with `level` faults, or `maxSchedules` more. */
function* searchLevel(
  jobs: ReadonlyMap<Stage, ExploreJob>,
  level: number,
  maxSchedules: number,
  count: Counter,
): Search {
  for (const [stage, job] of jobs) {
    const others = count.schedules - job.progress.schedules;
    const limit = job.progress.schedules + maxSchedules;
    while (job.progress.complete < level && job.progress.schedules < limit && !job.advance(0)) {
      job.advance(1);
      count.schedules = others + job.progress.schedules;
      const { found } = job;
      if (found?.defect !== undefined) throw new Error(found.defect);
      if (found !== undefined) return { stage, faults: found.faults, goal: found.goal! };
      yield;
    }
  }
  return undefined;
}
