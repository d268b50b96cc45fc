/** Analyses the received traces in slices. The same thread answers the senders, so it must not block for long. */

/** Calls `then` when the analysis has caught up. It does so at once if little is left to analyse. */
export type AfterAnalysis = (then: () => void) => void;

const SLICE_MS = 20;
/** Each pass takes the traces that arrived during the previous one. A steady stream must not delay the view for ever. */
const MAX_PASSES = 4;

/** `analyse` starts one pass over the traces. */
export function createSlicedAnalysis(analyse: () => Generator<void, void>): AfterAnalysis {
  const waiting = new Set<() => void>();

  function* passes(): Generator<void, void, boolean> {
    for (let pass = 0, wasPaused = true; wasPaused && pass < MAX_PASSES; pass++) {
      wasPaused = false;
      for (const _ of analyse()) wasPaused = (yield) || wasPaused;
    }
  }

  function runSlice(job: Generator<void, void, boolean>): void {
    const untilMs = performance.now() + SLICE_MS;
    let isDone = true;
    try {
      let step = job.next(true);
      while (step.done !== true && performance.now() < untilMs) step = job.next(false);
      isDone = step.done === true;
    } finally {
      if (isDone) finish();
      else setTimeout(runSlice, 0, job);
    }
  }

  /** Each function resets its own timer, so an exception in one must not skip the others. */
  function finish(): void {
    const [first, ...others] = waiting;
    waiting.clear();
    for (const then of others) setTimeout(then, 0);
    first!();
  }

  return (then) => {
    const isIdle = waiting.size === 0;
    waiting.add(then);
    if (isIdle) runSlice(passes());
  };
}
