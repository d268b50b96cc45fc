/** Runs experiments on their systems, and compares each outcome with the model's. */
import { isDeepStrictEqual } from 'node:util';
import { findOnPath } from '../../scripts/shell.mjs';
import { modelOutcome, nameOf, realOutcome } from './experiment';
import type { Experiment, Outcome } from './experiment';
import { createLab } from './lab/lab';
import type { Lab } from './lab/lab';
import { DEADLINE_MS } from './lab/waiting';
import { readRecord } from './records';

/** Most of an experiment is waiting for a timeout, so several can share two cores. */
const CONCURRENT_EXPERIMENTS = 4;
const MAX_EXPERIMENT_MS = 2 * DEADLINE_MS;
const MAX_LOG_LINES = 6;

export interface Result {
  readonly experiment: Experiment;
  readonly verdict: 'same' | 'stated difference' | 'differs' | 'error' | 'not run';
  readonly details: readonly string[];
  readonly outcome?: Outcome;
}

export const hasPassed = ({ verdict }: Result): boolean => verdict === 'same' || verdict === 'stated difference';

interface SuiteOptions {
  /** Called as each experiment ends. */
  readonly report: (result: Result) => void;
  /** Whether the outcomes will replace the records. */
  readonly isRecording: boolean;
}

/** Returns the results in the order of the experiments. */
export async function runAll(
  experiments: readonly Experiment[],
  { report, isRecording }: SuiteOptions,
): Promise<Result[]> {
  const results: Result[] = [];
  // The simulations run first, because they block the event loop that serves the proxies and the client timeouts.
  const queue = experiments.map((experiment) => ({ experiment, model: modelOutcome(experiment) })).entries();
  async function work(): Promise<void> {
    for (const [index, { experiment, model }] of queue)
      report((results[index] = await runOne(experiment, model, isRecording)));
  }
  await Promise.all(Array.from({ length: CONCURRENT_EXPERIMENTS }, work));
  return results;
}

async function runOne(experiment: Experiment, model: Outcome, isRecording: boolean): Promise<Result> {
  const programs = [...experiment.system.programs, ...(experiment.needs ?? [])];
  const missing = programs.find(({ name }) => findOnPath(name) === undefined);
  if (missing !== undefined)
    return { experiment, verdict: 'not run', details: [`${missing.name} is not on PATH (${missing.packages})`] };
  const lab = createLab();
  let timer: NodeJS.Timeout | undefined;
  const deadline = new Promise<never>((_, reject) => {
    timer = setTimeout(reject, MAX_EXPERIMENT_MS, new Error(`No result within ${MAX_EXPERIMENT_MS / 1000} s`));
  });
  try {
    const result = compare(experiment, model, await Promise.race([realOutcome(experiment, lab), deadline]));
    return result.verdict === 'stated difference' && !isRecording ? compareWithRecord(result) : result;
  } catch (error) {
    return { experiment, verdict: 'error', details: [String(error), ...lastOutput(lab)] };
  } finally {
    clearTimeout(timer);
    lab.close();
  }
}

export function compare(experiment: Experiment, model: Outcome, outcome: Outcome): Result {
  const isSame = isDeepStrictEqual(model, outcome);
  if (experiment.statedDifference === undefined)
    return { experiment, outcome, verdict: isSame ? 'same' : 'differs', details: differences('model', model, outcome) };
  if (!isSame) return { experiment, outcome, verdict: 'stated difference', details: [] };
  return { experiment, outcome, verdict: 'differs', details: [`${nameOf(experiment)} no longer shows its difference`] };
}

/** A stated difference passes only if it is the recorded one. */
function compareWithRecord(result: Result): Result {
  const { experiment, outcome = [] } = result;
  const details = differences('record', readRecord(experiment.system).outcomes[nameOf(experiment)] ?? [], outcome);
  return details.length === 0 ? result : { ...result, verdict: 'differs', details };
}

function differences(source: string, expected: Outcome, real: Outcome): string[] {
  return Array.from({ length: Math.max(expected.length, real.length) }, (_, k) => k)
    .filter((k) => expected[k] !== real[k])
    .flatMap((k) => [`${source}: ${expected[k] ?? '(none)'}`, `real: ${real[k] ?? '(none)'}`]);
}

function lastOutput({ processes }: Lab): string[] {
  return processes.flatMap(({ command, output }) => {
    const lines = output.trimEnd().split('\n').slice(-MAX_LOG_LINES);
    return [command.join(' '), ...lines.map((line) => `  ${line}`)];
  });
}
