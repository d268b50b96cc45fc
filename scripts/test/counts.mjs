// The result of a test step: how many tests passed, failed and were skipped.

/**
 * @typedef {object} Counts
 * @property {number} passed
 * @property {number} failed
 * @property {number} [skipped]
 * @property {string[]} failures one line for each failure
 * @property {{ path: string, durationMs: number }[]} [files] the time of each test file
 * @property {{ path: string, durationMs: number }[]} [overBudget] the tests that should have the tag `slow`
 */

/** @returns {Counts} */
export function success() {
  return { passed: 1, failed: 0, skipped: 0, failures: [] };
}

/** @returns {Counts} */
export function failure(description) {
  return { passed: 0, failed: 1, skipped: 0, failures: [description] };
}

/** @param {Counts[]} all */
export function merge(...all) {
  const total = (key) => all.reduce((sum, counts) => sum + (counts[key] ?? 0), 0);
  return {
    passed: total('passed'),
    failed: total('failed'),
    skipped: total('skipped'),
    failures: all.flatMap(({ failures }) => failures),
    files: all.flatMap(({ files = [] }) => files),
    overBudget: all.flatMap(({ overBudget = [] }) => overBudget),
  };
}

/** Returns one line for each of the ten slowest files or tests. */
export function formatSlowest(files) {
  return files
    .toSorted((a, b) => b.durationMs - a.durationMs)
    .slice(0, 10)
    .map(({ path, durationMs }) => `${(durationMs / 1000).toFixed(1).padStart(7)} s  ${path}`)
    .join('\n');
}

/** @param {Counts} counts */
export function formatCounts({ passed, failed, skipped = 0 }) {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}
