/** `faultline explain` and `faultline convert` on the logs of a cluster. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../bundled';
import { faultline, file, installProgram } from './program';

installProgram();

it.each(['test/fixtures/clusters/sentinel', 'media/traces/clusters/redis-split-brain.log'])(
  'explains %s',
  { tags: 'slow' },
  async (path) => {
    const { status, out } = await faultline('explain', join(root, path), '--json');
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
  file('logs/n1.log', '10:00:00 won 1\n');
  file('logs/n2.log', '10:00:01 idle\n');
  file('logs/a.log-patterns.yaml', 'rules:\n  - { match: won, role: leader }\n');
  file('logs/invalid.yaml', 'rules:\n  - { match: "(", role: leader }\n');
  expect((await faultline('explain', 'logs')).out).toMatch(/Leaders\n {2}n1: [^]*a\.log-patterns\.yaml:2: 1 line/);
  const { status, out, err } = await faultline('convert', 'logs', '--patterns', 'logs/invalid.yaml', '--to', 'jsonl');
  expect([status, JSON.parse(out.split('\n')[0]!).nodes.length, out.includes('"state"')]).toEqual([0, 2, false]);
  expect(err).toContain('invalid.yaml:2:15: error: this ( is not closed');
});

const input = (name: string): string => join(root, 'test', 'fixtures', 'cluster-inputs', name);

it.each([
  ['e-cat.log', [['419d40a31553e5b0', '316703f093784d1a'], 21_300], { kind: 'stale-leader', ms: 7800 }],
  ['g-pods', [['etcd-cp-1', 'etcd-cp-2'], 21_300], { kind: 'stale-leader', ms: 7800 }],
  ['e-newest-first', [['pg1', 'pg2'], 34_400], {}],
  ['f-no-year.log', [['10.4.0.11:6379', '10.4.0.12:6379'], 21_100], { minMs: 1100 }],
  ['c-own-pattern', [['0', '1'], 1020], { kind: 'stale-leader', ms: 980 }],
  ['c-own-pattern/test.log', [['0', '1'], 1020], { kind: 'stale-leader', ms: 980 }],
  ['c-mongo-journal', [['db-1', 'db-2'], 4300], { ms: 299 }],
] as const)('finds the failover in %s', { tags: 'slow' }, async (name, [nodes, atMs], last) => {
  const { findings } = JSON.parse((await faultline('explain', input(name), '--json')).out);
  expect([findings[0], findings.at(-1)]).toMatchObject([{ kind: 'failover', nodes, atMs }, last]);
});

it('reads tenths of a millisecond with the expression of the documentation', async () => {
  const time = /^# (time: .*)$/m.exec(readFileSync(join(root, 'docs', 'logs.md'), 'utf8'))![1]!;
  const patterns = file('tenths.yaml', `${time}\n${readFileSync(input('f-tenths/raft.log-patterns.yaml'), 'utf8')}`);
  const { leaders } = JSON.parse((await faultline('explain', input('f-tenths'), '--patterns', patterns, '--json')).out);
  expect(leaders[0]).toMatchObject({ node: 'S0', fromMs: 313, toMs: 995 });
});

it.each(['c-own-pattern', 'c-own-pattern/test.log'])(
  'uses the patterns of %s for export, diff and check',
  { tags: 'slow' },
  async (name) => {
    // `convert` applies the patterns, and `diff` reads its inputs as `export` and `check` do.
    const { out } = await faultline('convert', input(name), '--to', 'jsonl');
    expect(out).toContain('"leader"');
    expect(await faultline('diff', input(name), file('converted.trace.jsonl', out))).toMatchObject({ status: 0 });
  },
);

it.each([
  ['the locks of MongoDB', readFileSync(input('g-mongo-4.2.log'), 'utf8')],
  ['the structs of Go', readFileSync(input('c-own-pattern/test.log'), 'utf8')],
  ['JSON lines', '{"level":"info","@message":"entering leader state"}\n'.repeat(2)],
])('points to pattern files for a log with %s', { tags: 'slow' }, async (name, log) => {
  const path = file(`${name}/n1.log`, log);
  const results = [
    await faultline('explain', path),
    await faultline('convert', path, '--to', 'text'),
    await faultline('explain', name),
  ];
  expect(results.map(({ status }) => status)).toEqual([2, 2, 0]);
  for (const { out, err } of results)
    expect((out + err).trimEnd().split('\n'), name).toEqual([
      expect.stringContaining('No pattern matches this log. A pattern file'),
    ]);
});

it('counts a split brain without a logged overlap as possible', async () => {
  const { out } = await faultline('explain', input('old-primary-returns'));
  expect(out).toMatch(/^1 possible split brain, /);
});

it('reads the log folder of PostgreSQL beside the log of Patroni', async () => {
  const logOf = (path: string): string => readFileSync(input(`patroni-two-files/${path}`), 'utf8');
  for (const [host, folder] of Object.entries({ 'pg-1': 'log', 'pg-2': 'postgresql' })) {
    file(`hosts/${host}/patroni.log`, logOf(`${host}/patroni.log`));
    file(`hosts/${host}/${folder}/postgresql-2026-03-09_090000.log`, logOf(`${host}/postgresql.log`));
  }
  const { out } = await faultline('explain', 'hosts');
  expect(out).toContain('Handover from pg-1 to pg-2 in timeline 2, 1.4 s after pg-1 shut down');
});
