// @module-tag slow
/** Tests `faultline puzzle`, `faultline judge`, and `faultline explore` for protocols in files. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { faultline, file, installProgram, pathOf } from './program';

installProgram();

const COUNTER = `import { Client, Node } from './faultline';
export class Server extends Node {
  ids = new Map<number, number>();
  open() { this.ids.set(1, 0); }
  use() { return this.ids.get(1)!.toFixed(); }
}
export class User extends Client {
  async go() { await this.one(Server).open(); return this.one(Server).use(); }
}
`;

beforeAll(() => {
  file('counter.ts', COUNTER);
  file(
    'counter.scenario.yaml',
    'faultline: 1\ntitle: Counter\nmodel: ./counter.ts\nworkload: [{ at: 0ms, client: user, op: go }]\n',
  );
});

test('a puzzle is copied, judged and solved', async () => {
  expect((await faultline('puzzle', 'list')).status).toBe(0);
  const failed = await faultline('judge', 'puzzles/list', '--out', 'failure.scenario.yaml');
  expect([failed.status, failed.out]).toEqual([1, expect.stringMatching(/^Not yet: with a power cut after line/)]);
  expect((await faultline('test', 'failure.scenario.yaml')).out).toContain('1 met, 0 not met');

  const { out: solution } = await faultline('puzzle', 'list', '--solution');
  file('puzzles/list/list.ts', solution);
  expect((await faultline('puzzle', 'list')).out).toContain('Kept: puzzles/list/list.ts');
  const solved = await faultline('judge', 'puzzles/list/list.scenario.yaml', '--json');
  expect([solved.status, JSON.parse(solved.out)]).toMatchObject([
    0,
    { puzzle: 'list', verdict: 'solved', failure: null },
  ]);
});

test('rejects an unknown puzzle, and a file that answers none', async () => {
  expect(await faultline('puzzle', 'lst')).toMatchObject({
    status: 2,
    err: expect.stringContaining('did you mean list?') as string,
  });
  expect(await faultline('judge', 'counter.ts')).toMatchObject({
    status: 2,
    err: expect.stringContaining('is not an answer') as string,
  });
});

test('explore reports an error in user code with its line and schedule, and writes it into another folder', async () => {
  mkdirSync(pathOf('found'));
  const { status, out } = await faultline('explore', 'counter.scenario.yaml', '--out', 'found/f.scenario.yaml');
  expect([status, out]).toEqual([
    1,
    expect.stringMatching(/^The code fails with 1 fault \(.*server crashes.*\), at counter.ts:5: TypeError/),
  ]);
  expect(readFileSync(pathOf('found/f.scenario.yaml'), 'utf8')).toContain('model: ../counter.ts\n');
  expect(await faultline('run', 'found/f.scenario.yaml')).toMatchObject({
    status: 2,
    err: expect.stringContaining('counter.ts:5:') as string,
  });
});

test('explore reports a failure before it shrinks it, and --as-test writes a failing test', async () => {
  file(
    'twice.ts',
    `import { Node } from './faultline';
export class Server extends Node { static durable = ['starts']; starts = 0; recover() { this.starts++; } async run() { await this.sleep(10); } }
export const always = { 'few-starts': (world) => world.one(Server).starts < 3 };`,
  );
  file(
    'twice.scenario.yaml',
    'faultline: 1\ntitle: Twice\nmodel: ./twice.ts\nuntil: 1s\nexplore: { faults: 2, only: [crash] }\n',
  );
  const found = await faultline('explore', 'twice.scenario.yaml');
  expect(found.err).toContain('Found a failure: few-starts is broken by 2 faults. Shrinking it…\n');
  expect(found.out).toContain('--as-test');
  expect((await faultline('test', 'twice-few-starts.scenario.yaml')).status).toBe(0);
  await faultline('explore', 'twice.scenario.yaml', '--as-test', '--out', 'regression.scenario.yaml');
  expect((await faultline('test', 'regression.scenario.yaml')).status).toBe(1);
});

test('explore copies the code next to a result outside the working directory', async () => {
  const outside = mkdtempSync(join(tmpdir(), 'faultline-outside-'));
  try {
    const target = join(outside, 'f.scenario.yaml');
    await faultline('explore', 'counter.scenario.yaml', '--out', target);
    expect(existsSync(join(outside, 'f.code/counter.ts'))).toBe(true);
    expect((await faultline('run', target)).err).toContain('counter.ts:5:');
  } finally {
    rmSync(outside, { recursive: true });
  }
});

test.each([
  ['reply-lost', '--faults=1', /^charged-at-most-once is broken by 1 fault/],
  ['transfer-record-only', '--orders', /No fault is needed/],
])('explore prints its result for %s with %s even if it cannot write it', async (id, option, result) => {
  const { status, out, err } = await faultline('explore', id, option, '--out', 'missing/f.scenario.yaml');
  expect([status, err]).toEqual([
    74,
    'faultline: error: cannot write missing/f.scenario.yaml: no such file or folder\n',
  ]);
  expect(out).toMatch(result);
  expect(out).not.toMatch(/written/i);
});
