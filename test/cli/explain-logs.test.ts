/** `faultline explain` and `faultline convert` on the logs of a cluster. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { parseArgs } from '../../src/cli/args';
import type { Command } from '../../src/cli/command';
import { convert } from '../../src/cli/commands/convert';
import { explain } from '../../src/cli/commands/explain';
import { root } from '../bundled';

const folder = mkdtempSync(join(tmpdir(), 'faultline-logs-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function run(command: Command, ...argv: string[]): Promise<{ status: number; out: string; err: string }> {
  const parsed = parseArgs(argv, command.options, command.files);
  if (!('args' in parsed)) throw new Error(parsed.message);
  const text = { out: '', err: '' };
  const status = await command.run(parsed.args, {
    out: async (chunk) => void (text.out += chunk),
    err: (chunk) => void (text.err += chunk),
  });
  return { status, ...text };
}

it.each(['test/fixtures/clusters/sentinel', 'media/traces/clusters/redis-split-brain.log'])(
  'explains %s',
  async (path) => {
    const { status, out } = await run(explain, join(root, path), '--json');
    const { leaders, findings } = JSON.parse(out);
    expect([status, leaders[0], findings[1]]).toMatchObject([
      0,
      { node: 'redis1', term: null, fromMs: 1, toMs: 30_707 },
      {
        kind: 'two-leaders',
        nodes: ['redis1', 'redis3'],
        ms: 14_644,
        text: expect.stringContaining('both master for 14.6 s'),
      },
    ]);
  },
);

it('reads the pattern file beside the logs, or the one that is named', async () => {
  writeFileSync(join(folder, 'n1.log'), '10:00:00 won 1\n');
  writeFileSync(join(folder, 'n2.log'), '10:00:01 idle\n');
  writeFileSync(join(folder, 'a.log-patterns.yaml'), 'rules:\n  - { match: won, role: leader }\n');
  writeFileSync(join(folder, 'invalid.yaml'), 'rules:\n  - { match: "(", role: leader }\n');
  expect((await run(explain, folder)).out).toMatch(/Leaders\n {2}n1: [^]*a\.log-patterns\.yaml:2: 1 line/);
  const { status, out, err } = await run(convert, folder, '--patterns', join(folder, 'invalid.yaml'), '--to', 'jsonl');
  expect([status, JSON.parse(out.split('\n')[0]!).nodes.length, out.includes('"state"')]).toEqual([0, 2, false]);
  expect(err).toContain('invalid.yaml:2:15: error: this ( is not closed');
});
