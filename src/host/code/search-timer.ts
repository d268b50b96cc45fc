/** The time limit of a search in the editor. Time in which the search is paused does not count. Independent of VS Code. */

const LIMIT_MINUTES = 3;
const LIMIT_MS = LIMIT_MINUTES * 60_000;
export const LIMIT_TEXT = `${LIMIT_MINUTES} min`;
export const PAUSED_TEXT = `Paused at the limit of ${LIMIT_TEXT}.`;

export interface SearchTimer {
  elapsedMs(): number;
  isAtLimit(): boolean;
  /** The search must poll this, because it also starts and stops the timer. */
  isPaused(): boolean;
  /** Grants the whole time limit again. */
  extend(): void;
}

export function createSearchTimer(nowMs: () => number, isVisible: () => boolean = () => true): SearchTimer {
  let elapsedMs = 0;
  let limitMs = LIMIT_MS;
  /** The time of the last poll, if the search has run since. */
  let runningSinceMs: number | undefined;
  const isAtLimit = (): boolean => elapsedMs >= limitMs;
  return {
    elapsedMs: () => elapsedMs,
    isAtLimit,
    isPaused() {
      const polledMs = nowMs();
      elapsedMs += polledMs - (runningSinceMs ?? polledMs);
      const isPaused = isAtLimit() || !isVisible();
      runningSinceMs = isPaused ? undefined : polledMs;
      return isPaused;
    },
    extend() {
      limitMs = elapsedMs + LIMIT_MS;
    },
  };
}
