// @module-tag slow
/** From a question to a scenario on the command line: the search, `new`, `explain` and `export`. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { faultline, file, installProgram, pathOf } from './program';

installProgram();

test.each([
  ['quorum size', 'quorum-small'],
  ['transactions one by one', 'serial-single'],
])('a search for “%s” has %s among the first three', async (query, id) => {
  const rows = (await faultline('scenarios', '--search', query)).out.split('\n').slice(1, 4);
  expect(rows.map((row) => row.split(' ')[0])).toContain(id);
});

test('`new` starts from a bundled scenario, and keeps an existing file', async () => {
  const path = 'mine/mine.scenario.yaml';
  expect((await faultline('new', 'mine', '--from', 'lease-expires-fenced')).out).toContain(`Written: ${path}`);
  expect((await faultline('new', 'mine', '--from', 'raft')).out).toContain(`Kept: ${path}`);
  expect(readFileSync(pathOf(path), 'utf8')).toContain('fencing: true');
  expect(await faultline('run', path)).toMatchObject({ status: 0, err: '' });
});

test('`explain` says that quorums need not overlap, unless they do', async () => {
  const explain = async (w: number) => (await faultline('explain', 'quorum-too-small', '--set', `w=${w}`)).out;
  expect(await explain(2)).toContain('the quorums need not overlap');
  expect(await explain(3)).not.toContain('need not overlap');
});

test('`explain` starts with the messages that never arrive', async () => {
  const loss = 'faults: [{ lose: { type: Keys, to: node-4 } }]';
  const path = file('keys.scenario.yaml', `faultline: 1\nextend: rebalance-partitions\nnotes: []\nexpect: []\n${loss}`);
  expect((await faultline('explain', path)).out).toMatch(/^.*3 Keys messages never arrive at node-4[^]*“resend: true”/);
});

test('Why states both reads of a write skew', async () => {
  const { out } = await faultline('explain', 'isolation-table');
  expect(out.match(/(?<=^- Step \d+: db returns “anna: on call, ben: on call” to )\w+/gm)).toEqual(['alice', 'bob']);
});

test.each([
  ['{}', true],
  ['{ refuse: c }', false],
])('an export has a stored verdict only while its fault applies (params: %s)', async (params, isShown) => {
  const workload = 'workload: [{ at: 0s, client: alice, op: transact }]';
  file('task/task.scenario.yaml', `faultline: 1\ntitle: Task\nmodel: atomic-commit\nparams: ${params}\n${workload}`);
  file(
    'task/lost.scenario.yaml',
    `faultline: 1
extend: task.scenario.yaml
title: Lost
verdict: { text: The task still commits., at: { kind: return }, neutral: true }
also: { faults: [{ lose: { type: Commit, to: b, nth: 1 } }] }`,
  );
  const { status, err } = await faultline('export', 'task', '--out', `${isShown}.html`);
  const warnings = ['this fault matched no message', 'the verdict is not shown'].filter((text) => err.includes(text));
  const hasVerdict = readFileSync(pathOf(`${isShown}.html`), 'utf8').includes('The task still commits.');
  expect([status, hasVerdict, warnings.length]).toEqual([0, isShown, isShown ? 0 : 2]);
});

test.each([
  ['violated', undefined],
  ['holds', 'the page omits 2 texts as outdated, because the run fails an expectation.'],
])('an export reports the texts that it omits: %s', async (expectation, warning) => {
  file(
    `${expectation}.scenario.yaml`,
    `faultline: 1
title: Double charge
about: The shop charges alice twice.
model: request-reply
params: { timeout: 100ms, retries: 1, idempotencyKey: false }
nodes: { client: [alice], server: [shop] }
workload: [{ at: 0ms, client: alice, op: charge, args: { amount: 10 } }]
faults: [{ lose: { type: Reply, nth: 1 } }]
expect: [{ ${expectation}: charged-at-most-once }]`,
  );
  const { err } = await faultline(
    'export',
    `${expectation}.scenario.yaml`,
    '--no-what-if',
    '--out',
    `${expectation}.html`,
  );
  expect(/the page omits.*/.exec(err)?.[0]).toBe(warning);
});

test('an export does not warn about a fault that --set prevents', async () => {
  const { status, err } = await faultline('export', 'commit-in-doubt', '--set', 'refuse=c', '--out', 'refused.html');
  expect([status, err]).toEqual([0, expect.not.stringContaining('this fault')]);
});
