/** Finds the outcome of finished runs, and continues each of them only once. Independent of VS Code. */
import type { Model } from '../../../kernel/api/model';
import { MAX_CONTINUED_EVENTS } from '../../../kernel/longer-run';
import type { Milestones } from '../../../scenario/run/milestones';
import type { Scenario } from '../../../scenario/scenario';
import type { StatedOutcome } from '../../../trace/compare/stated-outcome';
import { statedSeed } from '../../../trace/origin';
import type { Trace } from '../../../trace/trace';
import { needsCounterExperiment, NO_COUNTER_EXPERIMENT } from '../../../why/counter-experiment';
import { doubtsAbout } from '../../../why/outcome/change';
import { findOutcome } from '../../../why/outcome/outcome';
import type { ObservedRun } from '../../../why/outcome/outcome';
import { withOutcome } from '../../../why/outcome/ring';
import { stateOutcome } from '../../../why/outcome/wording';
import { runJob } from '../../code/run-job';
import { ghostBetween } from '../../documents/ghosts';
import type { Cancellation } from '../../slices';
import type { LiveRun } from '../../view/feed';

const observed = new WeakMap<Trace, ObservedRun>();
/** The latest continuation of each model. A what-if needs it for its `until`, and again for its outcome. */
const latest = new WeakMap<Model, { readonly setup: string; readonly milestones: Milestones }>();

/** The fields of a run that its comparison with an earlier run replaces. */
export type RunWithGhost = Pick<LiveRun, 'ghost' | 'trace'>;

export interface OutcomeWithTrace {
  readonly outcome: StatedOutcome;
  /** The trace of the run, with its verdict as its sentence. */
  readonly trace: Trace;
}

/** Resolves to undefined if cancelled, or if the runs are too long to compare. */
export async function ghostWithOutcome(
  run: LiveRun,
  original: LiveRun,
  cancellation: Cancellation,
): Promise<RunWithGhost | undefined> {
  const ghost = await ghostBetween(original.trace, run.trace, cancellation);
  if (ghost === undefined) return undefined;
  const found = await outcomeWithTrace(run, original, cancellation);
  const trace = found !== undefined && marksVerdict(run, found.outcome) ? found.trace : run.trace;
  return { ghost: { ...ghost, outcome: found?.outcome }, trace };
}

/** An edited file and a user's protocol keep their own sentence, unless they have a new violation or a remedy. */
function marksVerdict({ info }: LiveRun, { newViolation, bar }: StatedOutcome): boolean {
  if (info.isWhatIf === true && info.hasCode !== true) return true;
  return newViolation !== undefined || (bar?.kind === 'remedy' && bar.isWritten !== true);
}

/** Resolves to undefined for a recording, or if cancelled. */
export async function outcomeOfRun(
  run: LiveRun,
  original: LiveRun | undefined,
  cancellation: Cancellation,
): Promise<StatedOutcome | undefined> {
  return (await outcomeWithTrace(run, original, cancellation))?.outcome;
}

/** Resolves to undefined for a recording, or if cancelled. */
export async function outcomeWithTrace(
  run: LiveRun,
  original: LiveRun | undefined,
  cancellation: Cancellation,
): Promise<OutcomeWithTrace | undefined> {
  const [before, after] = [original && (await observe(original, cancellation)), await observe(run, cancellation)];
  if (after === undefined) return undefined;
  const { scenario, trace } = after;
  const doubts = doubtsAbout(after, before);
  const counter =
    after.longer !== undefined && needsCounterExperiment(after, doubts)
      ? await runJob('counterExperiment', { scenario, trace }, doubts, cancellation)
      : NO_COUNTER_EXPERIMENT;
  if (counter === undefined) return undefined;
  const outcome = stateOutcome(findOutcome(after, before, counter));
  return { outcome, trace: withOutcome(trace, outcome) };
}

/** Resolves to undefined for a recording, or if cancelled. */
export async function observe(run: LiveRun, cancellation: Cancellation): Promise<ObservedRun | undefined> {
  const { trace } = run;
  const scenario = scenarioAsRun(run);
  if (scenario === undefined || observed.has(trace)) return observed.get(trace);
  const canContinue = trace.length <= MAX_CONTINUED_EVENTS && run.code?.error === undefined;
  const longer = canContinue ? await continueRun(scenario, cancellation) : undefined;
  if (!cancellation.isCancellationRequested) observed.set(trace, { scenario, trace, longer });
  return observed.get(trace);
}

/** Resolves to undefined if the run cannot be continued, or if cancelled. */
export async function continueRun(scenario: Scenario, cancellation: Cancellation): Promise<Milestones | undefined> {
  const { model, ...world } = scenario.world;
  const setup = JSON.stringify(world);
  if (latest.get(model)?.setup === setup) return latest.get(model)!.milestones;
  const milestones = await runJob('milestones', { scenario }, undefined, cancellation);
  if (milestones !== undefined) latest.set(model, { setup, milestones });
  return milestones;
}

/** Returns the scenario of a run with the seed of that run, which may be a trial seed. */
export function scenarioAsRun({ scenario, trace }: LiveRun): Scenario | undefined {
  return (
    scenario && { ...scenario, world: { ...scenario.world, seed: statedSeed(trace.header) ?? scenario.world.seed } }
  );
}
