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
const PRINT_CPU_TIME = `process.on('exit', () => {
  const { user, system } = process.cpuUsage();
  console.error((user + system) / 1e6);
});`;

function rateOf(cli: string, folder: string, file: string, flags: readonly string[]): number {
  const measure = (...args: string[]): { readonly seconds: number; readonly stdout: string } => {
    const options = { cwd: folder, encoding: 'utf8' } as const;
    const { stdout, stderr } = spawnSync(process.execPath, ['--require', './cpu-time.cjs', cli, ...args], options);
    return { seconds: Number(stderr.trim().split('\n').at(-1)), stdout };
  };
  const { seconds, stdout } = measure('explore', file, ...flags, '--seconds', `${SECONDS}`, '--workers', '1', '--json');
  const { schedules } = JSON.parse(stdout) as { readonly schedules: number };
  return Math.round(schedules / (seconds - measure('run', file).seconds));
}

export function bench(): Promise<Figure[]> {
  const baseline = process.env['FAULTLINE_BASELINE'];
  const folder = mkdtempSync(join(tmpdir(), 'faultline-search-rate-'));
  const copy = (from: string, to: string): void => copyFileSync(join(root, from), join(folder, to));
  try {
    writeFileSync(join(folder, 'cpu-time.cjs'), PRINT_CPU_TIME);
    copy('test/explore/known-bugs/raft.ts.txt', 'raft.ts');
    copy('test/explore/known-bugs/raft.scenario.yaml', 'raft.scenario.yaml');
    const searches = [
      ['exhaustive search of a user’s Raft', 'raft.scenario.yaml', ['--faults', '2']],
      ['default search of a user’s Raft', 'raft.scenario.yaml', []],
      ['exhaustive search of raft-failover', 'raft-failover', ['--faults', '2']],
    ] as const;
    return Promise.resolve(
      searches.map(([name, file, flags]) => {
        const value = rateOf(join(root, 'dist/cli.js'), folder, file, flags);
        const before = baseline === undefined ? undefined : rateOf(baseline, folder, file, flags);
        const note =
          before === undefined
            ? 'to compare, set FAULTLINE_BASELINE'
            : `baseline: ${before}; ratio: ${(value / before).toFixed(1)}`;
        return { name, value, unit: 'schedules/s', note };
      }),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}
