// Parses the output of the extension-host suite (see test/vscode/suite/harness.ts) and adds up the results.
import { say } from '../shell.mjs';

/**
 * @typedef {object} Result the result of one run of the suite
 * @property {number} passed
 * @property {string[]} failures one line for each failed test, or for a run that failed as a whole
 * @property {Record<string, number>} notes measurements, keyed by `host.name`
 */

/** Creates a parser for the output of one run. `host` is `node`, `web` or `desktop`. */
export function createResultParser(host) {
  /** @type {Result} */
  const result = { passed: 0, failures: [], notes: {} };
  let ended = false;
  return {
    read(text, { quiet = false } = {}) {
      const match = /\[suite\] (ok|not ok|end|note) ([\s\S]*)/.exec(text);
      if (!match) return;
      const [, status, rest] = match;
      const [name, reason] = rest.split('\n');
      if (status === 'end') ended = true;
      else if (status === 'ok') result.passed += 1;
      else if (status === 'note') result.notes[`${host}.${rest.split('=')[0]}`] = Number(rest.split('=')[1]);
      else result.failures.push(`${host}: ${name}${reason ? ` (${reason})` : ''}`);
      if (!quiet && status === 'not ok') say(`  ✗ ${host}: ${rest.trimEnd().replaceAll('\n', '\n    ')}`);
    },
    result(exitCode) {
      if (!ended) result.failures.push(`${host}: the suite did not run to its end (exit code ${exitCode})`);
      else if (exitCode !== 0 && result.failures.length === 0) result.failures.push(`${host}: exit code ${exitCode}`);
      if (result.notes[`${host}.inWorker`] === Number(host !== 'web'))
        result.failures.push(`${host}: the suite ran in the other kind of host`);
      return result;
    },
  };
}

/** @param {Result[]} results */
export function sumResults(results) {
  const failures = results.flatMap((result) => result.failures);
  return {
    passed: results.reduce((sum, { passed }) => sum + passed, 0),
    failed: failures.length,
    failures,
    notes: Object.assign({}, ...results.map(({ notes }) => notes)),
  };
}
