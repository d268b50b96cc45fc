// Runs test steps in sequence and prints their times and results.
import { spawn } from 'node:child_process';
import { fail, root, say } from '../shell.mjs';
import { failure, formatCounts, formatSlowest, merge, success } from './counts.mjs';
import { setStatus, withProgress } from './progress.mjs';

/** Returns the command-line argument after `flag`, or undefined. */
export function optionValue(flag) {
  const index = process.argv.indexOf(flag);
  return index < 0 ? undefined : process.argv[index + 1];
}

/** Returns the step names that `--only` lists, or else `defaultNames()`, in the order of `steps`. */
export function selectedSteps(steps, defaultNames) {
  const names = optionValue('--only')?.split(',') ?? defaultNames();
  const unknown = names.filter((name) => !Object.hasOwn(steps, name));
  if (unknown.length > 0) fail(`No such step: ${unknown.join(', ')}. There are: ${Object.keys(steps).join(', ')}.`);
  return Object.keys(steps).filter((name) => names.includes(name));
}

/** Runs each `[name, step]` and prints its row. A step returns its counts; one that throws counts as one failure. */
export async function runSteps(steps) {
  const results = [];
  for (const [name, step] of steps) {
    // On a terminal, the name shows which step is running until its row overwrites it.
    if (process.stdout.isTTY) process.stdout.write(`${name}\r`);
    const startMs = performance.now();
    let counts;
    try {
      counts = await withProgress(name, step);
    } catch (error) {
      say(error.stack ?? String(error));
      counts = failure(`${name}: ${error.message}`);
    }
    const durationMs = performance.now() - startMs;
    say(`${formatRow(name, durationMs)}   ${formatCounts(counts)}`);
    results.push({ durationMs, counts });
  }
  return results;
}

/** Prints the total time, the slowest files, the failures, an optional note and, as the last line, the total counts. */
export function reportAndExit(results, note) {
  const total = merge(...results.map(({ counts }) => counts));
  const totalMs = results.reduce((sum, { durationMs }) => sum + durationMs, 0);
  say(formatRow('total', totalMs));
  if (total.files.length > 0) say(`\nSlowest files:\n${formatSlowest(total.files)}`);
  if (total.overBudget.length > 0) {
    say(`\nOver the budget of a fast test (${total.overBudget.length}). Tag them as slow, or sample their cases:`);
    say(formatSlowest(total.overBudget));
  }
  if (total.failures.length > 0) say(`\nFailed:\n${total.failures.map((line) => `  ${line}`).join('\n')}`);
  if (note) say(`\n${note}`);
  // Exits explicitly, because a leaked browser handle would keep the process alive; but only after a pipe has drained.
  process.stdout.write(`\n${formatCounts(total)}\n`, () => process.exit(total.failed > 0 ? 1 : 0));
}

/** Runs a script that passes or fails as a whole, and counts it as one test. */
export async function runScript(name, ...args) {
  return (await runNode(args)) === 0 ? success() : failure(name);
}

/**
 * Runs Node and resolves to the exit status. Its output is printed only if it fails. A text that it passes to
 * `process.send` appears in the progress lines.
 */
export function runNode(args, env = {}) {
  return new Promise((resolve, reject) => {
    const options = { cwd: root, stdio: ['ignore', 'pipe', 'pipe', 'ipc'], env: { ...process.env, ...env } };
    const child = spawn(process.execPath, args, options).on('message', setStatus);
    const chunks = [];
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => chunks.push(chunk));
    child.once('error', reject).once('close', (status) => {
      if (status !== 0) process.stdout.write(Buffer.concat(chunks));
      resolve(status);
    });
  });
}

function formatRow(name, durationMs) {
  return `${name.padEnd(10)}${(durationMs / 1000).toFixed(1).padStart(7)} s`;
}
