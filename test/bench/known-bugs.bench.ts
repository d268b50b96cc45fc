/** Benchmarks the default search on known bugs in user-written protocols: one thread, and 20 s of CPU time for each. */
import { boundsOf } from '../../src/explore/choices';
import { startExploring } from '../../src/explore/explore';
import { goalsOf } from '../../src/explore/goal';
import { shrink } from '../../src/explore/search';
import { knownBug, KNOWN_BUGS } from '../explore/known-bugs';
import type { Figure } from './figure';

const LIMIT_SECONDS = 20;
const DRIVER = { nowMs: () => 0, sleep: () => Promise.resolve(), isStopped: () => false, onProgress: () => {} };

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000_000;
}

function searchFor(name: string) {
  const { scenario } = knownBug(name);
  const start = cpuSeconds();
  const job = startExploring(scenario, goalsOf(scenario).goals, boundsOf(scenario));
  while (!job.advance(5) && cpuSeconds() - start < LIMIT_SECONDS);
  return { scenario, found: job.found, schedules: job.progress.schedules, seconds: cpuSeconds() - start };
}

export async function bench(): Promise<Figure[]> {
  const figures: Figure[] = [];
  let count = 0;
  for (const name of Object.keys(KNOWN_BUGS)) {
    const { scenario, found, schedules, seconds } = searchFor(name);
    const shrunk = found && (await shrink(scenario, found, DRIVER));
    if (shrunk !== undefined) count++;
    const result = shrunk === undefined ? 'not found' : `found; faults: ${shrunk.faults.length}`;
    figures.push({ name, value: Number(seconds.toFixed(1)), unit: 's', note: `${result}; ${schedules} schedules` });
  }
  figures.push({ name: 'known bugs found', value: count, unit: 'bugs', note: `of ${figures.length}; aim: 8` });
  return figures;
}
