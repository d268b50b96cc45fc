/** Detects a burst of presses of *Next*, which must end at a question instead of skipping it. */

const MIN_PAUSE_MS = 1000;

/** Returns a function to call at each press. It returns true if the press follows the previous one without a pause. */
export function createBurstDetector(): () => boolean {
  let previousMs = -Infinity;
  return () => {
    const pauseMs = performance.now() - previousMs;
    previousMs = performance.now();
    return pauseMs < MIN_PAUSE_MS;
  };
}
