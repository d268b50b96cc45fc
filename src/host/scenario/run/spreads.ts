/**
 * Computes the `spread` figures of open scenarios. Seeds run only during a request, and a view sends requests only
 * while the figure is visible. Independent of VS Code.
 */
import type { Requests } from '../../../rpc/messages';
import { startSpread } from '../../../scenario/run/spread';
import type { SpreadJob } from '../../../scenario/run/spread';
import type { Scenario } from '../../../scenario/scenario';
import type { SpreadData } from '../../../trace/figures/data';
import { statedSeed } from '../../../trace/origin';
import { inSlices } from '../../slices';
import type { Cancellation } from '../../slices';
import type { LiveRun } from '../../view/feed';

type Run = Pick<LiveRun, 'scenario' | 'trace'>;

/** Duration of the work for one request, after which the view gets a partial result. */
const REQUEST_MS = 200;

// A job is released with the parsed text. A trial seed keeps the parsed text, and so the results.
const jobs = new WeakMap<Scenario['world'], Map<number, SpreadJob>>();

/** Returns the job of a run's figure, or undefined if that figure is not the `spread` of a scenario. */
export function spreadJobOf({ scenario, trace }: Run, index: number): SpreadJob | undefined {
  const figure = trace.header.show?.figures?.[index];
  if (scenario === undefined || figure?.is !== 'spread') return undefined;
  if (!jobs.has(scenario.world)) jobs.set(scenario.world, new Map());
  const byFigure = jobs.get(scenario.world)!;
  if (!byFigure.has(index)) byFigure.set(index, startSpread(scenario, figure));
  return byFigure.get(index);
}

/** Runs further seeds of a figure, and returns the result so far. */
export async function advanceSpread(run: Run, index: number): Promise<Requests['spread']['result']> {
  const job = spreadJobOf(run, index);
  if (job === undefined) return { done: true };
  const seed = statedSeed(run.trace.header) ?? 0;
  const endMs = performance.now() + REQUEST_MS;
  const done = await inSlices(() => job.advance(seed), {
    get isCancellationRequested() {
      return performance.now() > endMs;
    },
  });
  return { data: job.data(seed), done };
}

/** Completes every `spread` of a run for an export, and returns them by the index of their figure. */
export async function completeSpreads(run: Run, cancellation: Cancellation): Promise<ReadonlyMap<number, SpreadData>> {
  const spreads = new Map<number, SpreadData>();
  const { show } = run.trace.header;
  const seed = statedSeed(run.trace.header) ?? 0;
  for (const index of (show?.figures ?? []).keys()) {
    const job = spreadJobOf(run, index);
    if (job !== undefined && (await inSlices(() => job.advance(seed), cancellation)))
      spreads.set(index, job.data(seed));
  }
  return spreads;
}
