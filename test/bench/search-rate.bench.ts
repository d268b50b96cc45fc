/**
 * Benchmarks the rate of the search beside that of an earlier release. FAULTLINE_BASELINE is the path of that release's
 * dist/cli.js. Both programs run as commands in one thread, and the CPU time of a single run is subtracted as startup.
 */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../bundled';
import type { Figure } from './figure';

const SECONDS = 20;
/** Prints the CPU time at which the command reports its first pass, and the total. */
const PRINT_CPU_TIME = `const cpuSeconds = () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;
const write = process.stderr.write.bind(process.stderr);
let firstPass;
process.stderr.write = (text, ...rest) => {
  if (String(text).includes('Pass 2 of 2')) firstPass ??= cpuSeconds();
  return write(text, ...rest);
};
process.on('exit', () => console.error(JSON.stringify({ firstPass, total: cpuSeconds() })));`;
const CLI = join(root, 'dist/cli.js');
const NO_BASELINE = 'to compare, set FAULTLINE_BASELINE';

/** CPU seconds. */
interface Times {
  readonly firstPass?: number;
  readonly total: number;
}

function measureSearch(
  cli: string,
  folder: string,
  file: string,
  flags: readonly string[],
): Required<Times> & { readonly schedules: number } {
  const measure = (...args: string[]): Times & { readonly stdout: string } => {
    const options = { cwd: folder, encoding: 'utf8' } as const;
    const { stdout, stderr } = spawnSync(process.execPath, ['--require', './cpu-time.cjs', cli, ...args], options);
    return { ...(JSON.parse(stderr.trim().split('\n').at(-1)!) as Times), stdout };
  };
  const { total, firstPass = total, stdout } = measure('explore', file, ...flags, '--workers', '1', '--json');
  const { schedules } = JSON.parse(stdout) as { readonly schedules: number };
  const startup = measure('run', file).total;
  return { schedules, firstPass: firstPass - startup, total: total - startup };
}

function rateOf(cli: string, folder: string, file: string, flags: readonly string[]): number {
  const { schedules, total } = measureSearch(cli, folder, file, [...flags, '--seconds', `${SECONDS}`]);
  return Math.round(schedules / total);
}

/** Two workers poll every second, and a timeout of 30 s extends the runs to 200 s. */
function queueFigures(folder: string, baseline: string | undefined): Figure[] {
  const flags = ['--set', 'fixed=true', '--seconds', '3600'];
  const { firstPass, total } = measureSearch(CLI, folder, 'jobs.scenario.yaml', flags);
  const before =
    baseline === undefined ? undefined : measureSearch(baseline, folder, 'jobs.scenario.yaml', flags).total;
  const figure = (name: string, value: number, aim: number): Figure => ({
    name: `${name} of a correct job queue`,
    value,
    unit: 's',
    note:
      before === undefined
        ? NO_BASELINE
        : `baseline: ${before.toFixed(1)}; ratio: ${(value / before).toFixed(2)}; aim beside 0.9.0: at most ${aim}`,
  });
  return [figure('first pass', firstPass, 0.125), figure('both passes', total, 1.2)];
}

export function bench(): Promise<Figure[]> {
  const baseline = process.env['FAULTLINE_BASELINE'];
  const folder = mkdtempSync(join(tmpdir(), 'faultline-search-rate-'));
  const copy = (from: string, to: string): void => copyFileSync(join(root, from), join(folder, to));
  try {
    writeFileSync(join(folder, 'cpu-time.cjs'), PRINT_CPU_TIME);
    copy('test/explore/known-bugs/raft.ts.txt', 'raft.ts');
    copy('test/explore/known-bugs/raft.scenario.yaml', 'raft.scenario.yaml');
    copy('test/explore/own-flows/jobs.ts.txt', 'jobs.ts');
    copy('test/explore/own-flows/jobs.scenario.yaml', 'jobs.scenario.yaml');
    const searches = [
      ['exhaustive search of a user’s Raft', 'raft.scenario.yaml', ['--faults', '2']],
      ['default search of a user’s Raft', 'raft.scenario.yaml', []],
      ['exhaustive search of raft-failover', 'raft-failover', ['--faults', '2']],
    ] as const;
    const rates = searches.map(([name, file, flags]) => {
      const value = rateOf(CLI, folder, file, flags);
      const before = baseline === undefined ? undefined : rateOf(baseline, folder, file, flags);
      const note = before === undefined ? NO_BASELINE : `baseline: ${before}; ratio: ${(value / before).toFixed(1)}`;
      return { name, value, unit: 'schedules/s', note };
    });
    return Promise.resolve([...rates, ...queueFigures(folder, baseline)]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
