/**
 * Measures the CPU time of small commands and of exports. FAULTLINE_BASELINE is the path of an earlier release's
 * dist/cli.js, which then runs in alternation. The first run of each command fills the compile cache, and is not counted.
 */
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { root } from '../../scripts/shell.mjs';
import { median } from './figure';
import type { Figure } from './figure';
import { usageOf } from './process-usage';

const CLI = join(root, 'dist', 'cli.js');
const SMALL = { runs: 7, commands: ['run reply-lost', 'explain reply-lost', 'scenarios quorum'] };
const EXPORTS = {
  runs: 3,
  commands: ['ch5', 'ch7', 'ch8', 'club-notes.md --illustrate'].map((input) => `export ${input} --out page.html`),
};

export function bench(): Promise<Figure[]> {
  const baseline = process.env['FAULTLINE_BASELINE'];
  const folder = mkdtempSync(join(tmpdir(), 'faultline-commands-'));
  // Node.js would parse these certificates at each start, which hides the time of a command.
  delete process.env['NODE_EXTRA_CA_CERTS'];
  const compare = (command: string, runs: number, other: readonly string[] | undefined, name: string): Figure => {
    const programs = [[CLI, ...command.split(' ')], ...(other === undefined ? [] : [other])];
    usageOf(folder, ...programs[0]!);
    const rounds = Array.from({ length: runs }, () => programs.map((args) => usageOf(folder, ...args).seconds));
    const [value = 0, before] = programs.map((_, k) => median(rounds.map((round) => round[k]!)));
    const note =
      before === undefined
        ? 'to compare, set FAULTLINE_BASELINE'
        : `${name}: ${before.toFixed(3)}; ratio: ${(value / before).toFixed(2)}`;
    return { name: command, value, unit: 's', note };
  };
  try {
    copyFileSync(join(root, 'test', 'fixtures', 'club-notes.md'), join(folder, 'club-notes.md'));
    const help = compare('--help', SMALL.runs, ['--eval', '0'], 'node -e 0');
    const others = [SMALL, EXPORTS].flatMap(({ runs, commands }) =>
      commands.map((command) =>
        compare(
          command,
          runs,
          baseline === undefined ? undefined : [resolve(baseline), ...command.split(' ')],
          'baseline',
        ),
      ),
    );
    return Promise.resolve([help, ...others]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
