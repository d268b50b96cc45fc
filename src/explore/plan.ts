/**
 * Interleaves the tasks of the exhaustive search (levels.ts) and of the deep search (deep/), and merges their results.
 * For user code, a first pass (first-pass/) precedes both. It removes none of their schedules, so it hides no failure.
 *
 * Results are merged in task order, and each merge creates the task that is a fixed distance ahead. So a task depends
 * only on earlier results, and any number of workers finds the same counterexample.
 */
import { MAX_UNTIL_US } from '../kernel/api/spec';
import type { Bounds } from './faults/candidate';
import { Corpus } from './deep/corpus';
import { WALKS_PER_START } from './deep/deep-search';
import type { DeepTask } from './deep/deep-search';
import type { SeedSample } from './exhaustive/follow-ups';
import { NO_ERROR } from './goal';
import type { Goal } from './goal';
import { Levels, SCHEDULES_PER_TASK } from './exhaustive/levels';
import type { LimitWarning } from './report/limit-warnings';
import { Random } from './random';
import type { SearchFault } from './faults/search-fault';
import type { Survey, Task, TaskResult } from './task';
import type { Variation } from './runs/variation';

export interface SearchFailure {
  readonly faults: readonly SearchFault[];
  /** The seed and the operation times of the failing run, where they differ from the scenario's. */
  readonly variation?: Variation;
  /** Whether the scenario has faults before the search adds any. */
  readonly hasOwnFaults: boolean;
  readonly bounds: Bounds;
  /** The violated goal. Undefined if the model threw an exception. */
  readonly goal?: Goal;
  readonly defect?: string;
  /** All schedules with up to `complete` faults were tried without a failure; `schedules` is their number. */
  readonly complete: number;
  readonly schedules: number;
}

export interface Progress {
  /** Pass 1 samples the single faults, and pass 2 is the exhaustive search. Undefined if the search has no first pass. */
  readonly pass?: 1 | 2 | undefined;
  /** Number of faults in the schedules that the exhaustive search is trying. */
  readonly faults: number;
  /** The finished share of the known tasks with that many faults. It can fall while `faults` is 1. */
  readonly share: number;
  /** The number of all schedules, and of those that the deep search has drawn at random. */
  readonly schedules: number;
  readonly randomSchedules: number;
  /** All schedules with up to this many faults have been tried. */
  readonly complete: number;
  /** The memory limit was reached, so the rest of the search is random. */
  readonly isFull: boolean;
  /** The length of the longest run, if the search has extended the scenario's. */
  readonly extendedUs?: number | undefined;
  /** Set if the code draws random values. */
  readonly seeds?: SeedSample | undefined;
  /** A run has stopped at one of the scenario's `limits`, so the search cannot be complete. */
  readonly isTruncated?: boolean;
  /** A fault has opened a path, such as a retry, on which some start times were not tried. */
  readonly hasUntriedRaces?: boolean;
  /** Whether the limits allow any fault, and the activity that lies outside them. */
  readonly hasCandidates: boolean;
  readonly warnings: readonly LimitWarning[];
  /** Whether the exhaustive search has lost, delayed or duplicated a message. */
  readonly hasMessageFaults: boolean;
}

export interface NumberedTask {
  readonly number: number;
  readonly task: Task;
}

export interface Plan {
  /** Returns the next task. Undefined if it depends on tasks that are still running, or if none is left. */
  next(): NumberedTask | undefined;
  /** Records the result of a task. Results may arrive in any order. */
  complete(task: NumberedTask, result: TaskResult): void;
  /** Returns an unfinished task to the queue. */
  requeue(task: NumberedTask): void;
  readonly isDone: boolean;
  readonly progress: Progress;
  readonly found: SearchFailure | undefined;
}

/** Approximate memory per schedule: the object, its fault and the coverage data of its run. */
const SCHEDULE_BYTES = 256;
export const maxSchedulesFor = (megabytes = 256): number => (megabytes * 1_000_000) / SCHEDULE_BYTES;

/** The number of tasks that can run concurrently. The deep search learns with this delay, so it starts lower. */
const WINDOW = 16;

export function createPlan(goals: readonly Goal[], bounds: Bounds, maxStoredSchedules: number): Plan {
  const waiting: NumberedTask[] = [{ number: 0, task: { kind: 'survey' } }];
  const unmerged = new Map<number, { readonly task: Task; readonly result: TaskResult }>();
  let mix: TaskMix | undefined;
  let created = 1;
  let merged = 0;
  let schedules = 0;
  let randomSchedules = 0;
  let isTruncated = false;
  let hasCandidates = false;
  let hasMessageFaults = false;
  let warnings: readonly LimitWarning[] = [];
  let timeoutWarning: LimitWarning | undefined;
  let limitWarning: LimitWarning | undefined;
  let seeds: SeedSample | undefined;
  let found: SearchFailure | undefined;
  const initialPass = hasFirstPass(bounds) ? (1 as const) : undefined;
  const isDone = (): boolean => found !== undefined || merged === created;

  return {
    next: () => (found === undefined ? waiting.shift() : undefined),
    complete({ number, task }, result) {
      unmerged.set(number, { task, result });
      for (let ready = unmerged.get(merged); ready !== undefined && !isDone(); ready = unmerged.get(merged)) {
        unmerged.delete(merged++);
        merge(ready.task, ready.result);
      }
    },
    requeue: (task) => void waiting.unshift(task),
    get isDone() {
      return isDone();
    },
    get progress() {
      const { faults = 1, share = 0, complete = 0, isFull = false } = mix?.levels ?? {};
      const extendedUs = mix?.extendedUs;
      const applies = ({ neededUs = Infinity }: LimitWarning): boolean => neededUs >= (extendedUs ?? 0);
      // Both probes can measure the same timeout.
      const probed = [timeoutWarning, limitWarning].find((each) => each !== undefined && applies(each));
      // The length of the run is final only after the single faults.
      const mayExtend = bounds.extendsRun === true && complete === 0 && !isDone();
      const awaitsExtension = ({ neededUs = Infinity }: LimitWarning): boolean => mayExtend && neededUs < MAX_UNTIL_US;
      return {
        pass: mix === undefined ? initialPass : mix.pass,
        faults,
        share,
        complete,
        isFull,
        extendedUs,
        seeds,
        isTruncated,
        hasUntriedRaces: mix?.levels.races.hasUntried === true,
        schedules,
        randomSchedules,
        hasMessageFaults,
        hasCandidates: hasCandidates || extendedUs !== undefined,
        warnings: warnings.filter((each) => applies(each) && !awaitsExtension(each)).concat(probed ?? []),
      };
    },
    get found() {
      return found;
    },
  };

  function merge(task: Task, result: TaskResult): void {
    hasCandidates ||= (result.survey?.candidates ?? 0) > 0;
    hasMessageFaults ||= result.hasMessageFaults === true;
    warnings = result.warnings ?? warnings;
    limitWarning ??= result.limitWarning;
    seeds ??= result.seeds;
    if ((result.timeoutWarning?.neededUs ?? 0) > (timeoutWarning?.neededUs ?? 0))
      timeoutWarning = result.timeoutWarning;
    schedules += result.schedules;
    if (task.kind === 'deep') randomSchedules += result.schedules;
    else isTruncated ||= result.isTruncated === true;
    if (result.broken !== undefined) {
      const { goal, ...failure } = result.broken;
      found = {
        ...failure,
        bounds,
        ...(goal !== undefined && { goal: goals[goal] ?? NO_ERROR }),
        complete: mix?.levels.complete ?? 0,
        schedules: mix?.levels.completeSchedules ?? 0,
      };
      return;
    }
    if (mix === undefined) mix = new TaskMix(bounds, result, maxStoredSchedules);
    else mix.merge(task, result);
    while (created < merged + mix.window) {
      const next = mix.next();
      if (next === undefined) return;
      waiting.push({ number: created++, task: next });
    }
  }
}

/** If all single faults take at most this many events, the exhaustive search tries them first. */
const HEAD_START_EVENTS = 250_000;
const EVENTS_PER_DEEP_TASK = 2_000;
const MAX_STARTS_PER_TASK = 32;
/**
 * The schedules of the exhaustive search per walk, up to `MIN_WALKS` and after them. Without a head start it cannot finish
 * soon, so it starts later and gets fewer.
 */
const SCHEDULES_PER_WALK = { early: 0.5, earlyIfLarge: 0.15, late: 5 };
const PAIRS_BEFORE_WALKS = 3_000;
/** After this many walks, the exhaustive search has priority, and its end is the end of the search. */
const MIN_WALKS = 5_000;
/** The share of walks that start from the beginning. The others continue a witness. */
const FRESH_SHARE = 0.4;

/** If faults can be combined, a larger first pass would delay the pairs and the deep search too long. */
const MAX_SAMPLED_FAULTS = 400;

function hasFirstPass(bounds: Bounds, sampledFaults = 0): boolean {
  if (bounds.isUserCode !== true || bounds.isSystematic === true || bounds.faults === 0) return false;
  // The deep search already samples the faults of the scenario's run, but it does not extend that run.
  if (bounds.isDeep === true && bounds.extendsRun !== true) return false;
  return bounds.faults === 1 || sampledFaults <= MAX_SAMPLED_FAULTS;
}

/** Decides which search gets the next task. */
class TaskMix {
  readonly levels: Levels;
  private readonly firstPass: Levels | undefined;
  private readonly survey: Survey;
  private readonly corpus: Corpus;
  private readonly random: Random;
  /** The merged tasks of the current pass, including the survey. */
  private merged = 1;
  private deepTasks = 0;
  private walks = 0;
  private readonly groupTasks = { issued: 0, merged: 0, schedules: 0 };

  constructor(
    private readonly bounds: Bounds,
    first: TaskResult,
    maxStoredSchedules: number,
  ) {
    const survey = (this.survey = first.survey!);
    this.levels = new Levels(bounds, first, maxStoredSchedules);
    if (hasFirstPass(bounds, survey.sampledFaults))
      this.firstPass = new Levels({ ...bounds, faults: 1 }, first, Infinity, true);
    this.corpus = new Corpus(survey.profile.spanUs);
    this.random = new Random(survey.seed, -1);
  }

  get pass(): Progress['pass'] {
    if (this.firstPass === undefined) return undefined;
    return this.firstPass.isDone ? 2 : 1;
  }

  get window(): number {
    return Math.min(WINDOW, 2 + this.merged / 8);
  }

  /** A verdict on all single faults covers only the runs of the exhaustive search. */
  get extendedUs(): number | undefined {
    const { extendedUs, sampledUs, complete } = this.levels;
    return complete === 0 && sampledUs > (extendedUs ?? 0) ? sampledUs : extendedUs;
  }

  next(): Task | undefined {
    if (this.pass === 1) return this.firstPass!.next();
    const { levels, groupTasks } = this;
    const running = groupTasks.issued - groupTasks.merged;
    const perTask = groupTasks.merged > 0 ? groupTasks.schedules / groupTasks.merged : SCHEDULES_PER_TASK;
    const lead = groupTasks.schedules + running * perTask - this.exhaustiveQuota();
    const wantsWalks = this.wantsWalks();
    if (wantsWalks && (lead > 0 || levels.isDone || levels.isFull)) return this.deepTask();
    const task = levels.next();
    if (task !== undefined) groupTasks.issued++;
    return task;
  }

  merge(task: Task, result: TaskResult): void {
    this.merged++;
    if (this.pass === 1) {
      this.firstPass!.merge(result);
      this.levels.sampledUs = this.firstPass!.extendedUs ?? 0;
      if (this.firstPass!.isDone) this.merged = 1;
      return;
    }
    if (task.kind === 'deep') return this.corpus.add(result.observations!);
    this.levels.merge(result);
    this.groupTasks.merged++;
    this.groupTasks.schedules += result.schedules;
  }

  private exhaustiveQuota(): number {
    const { walks, survey } = this;
    // Within a limit on faults, the most promising pairs come first, and then both searches have equal shares.
    if (this.bounds.isDeep !== true) return survey.singleFaults + PAIRS_BEFORE_WALKS + walks;
    const { early, earlyIfLarge, late } = SCHEDULES_PER_WALK;
    const earlyWalks = Math.min(walks, MIN_WALKS);
    const earlyQuota =
      survey.singleFaults * survey.profile.events > HEAD_START_EVENTS
        ? earlyWalks * earlyIfLarge - SCHEDULES_PER_TASK
        : earlyWalks * early + survey.singleFaults;
    return earlyQuota + (walks - earlyWalks) * late;
  }

  private wantsWalks(): boolean {
    const { bounds, levels, walks } = this;
    if (bounds.only.length === 0 || this.survey.candidates === 0) return false;
    if (levels.isFull && !levels.isDone) return true;
    if (bounds.isSystematic === true) return false;
    if (bounds.isDeep === true) return !levels.isDone || walks < MIN_WALKS;
    // Within a limit on faults, walks only serve to find a failure before the exhaustive search reaches it.
    return levels.complete > 0 && !levels.isDone && walks < MIN_WALKS;
  }

  private deepTask(): DeepTask {
    const { corpus, random } = this;
    const { profile } = this.survey;
    const length = Math.min(MAX_STARTS_PER_TASK, Math.ceil(EVENTS_PER_DEEP_TASK / WALKS_PER_START / profile.events));
    const openings = this.survey.openings.slice(this.walks, this.walks + length * WALKS_PER_START);
    const starts = Array.from({ length: openings.length > 0 ? 0 : length }, () =>
      random.chance(FRESH_SHARE) ? undefined : corpus.pick(random),
    );
    this.walks += openings.length + starts.length * WALKS_PER_START;
    return { kind: 'deep', number: ++this.deepTasks, profile, frequencies: corpus.frequencies, starts, openings };
  }
}
