/** The output of `faultline explain` for a scenario. */
import { expect, it } from 'vitest';
import { faultline, installProgram } from './program';
import type { Result } from './program';

const run = (...args: string[]): Promise<Result> => faultline('explain', 'reply-lost', ...args);

installProgram();

it('prints the steps, the violation, its cause and its remedy as JSON', async () => {
  const json = JSON.parse((await run('--json')).out);
  expect(json.steps.map(({ step }: { step: number }) => step)).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  expect(json).toMatchObject({
    violation: { invariant: 'charged-at-most-once', step: 7, text: 'alice is charged twice for order 1' },
    causes: [{ kind: 'lose', index: 0, step: 4 }],
    remedies: [{ param: 'idempotencyKey', value: true, violates: [] }],
  });
  expect(JSON.parse((await run('--json', '--set', 'idempotencyKey=true')).out)).not.toHaveProperty('violation');
});

it('states the failure of a longer run once, and does not call the run lucky', async () => {
  const { out } = await run('--set', 'timeout=10s');
  expect(out.match(/charged twice/g)).toHaveLength(1);
  expect(out).not.toContain('may still fail');
});

it('explains one step with its note and the states', async () => {
  const { out } = await run('--step', '5');
  expect(out).toMatch(/^5\. 100 ms: alice times out/);
  expect(out).toMatch(/she retries\.\n[^]*the response was lost[^]*- shop \(server\) /);
  expect(out).not.toMatch(/[{}]/);
  expect(out).toContain('Chapter note: faultline notes ch8/unreliable-networks#unknown-outcome');
});

it.each([
  [['--step', '9'], 'the steps are 1 to 8'],
  [['--step', '1.5'], 'the steps are 1 to 8'],
  [['--trace', 'a'], 'for recorded traces only'],
])('rejects %j', async (argv, message) => {
  expect(await run(...argv)).toMatchObject({ status: 2, out: '', err: expect.stringContaining(message) });
});

it('prints the arguments that run a remedy', async () => {
  const [, flags] = /^Try .*: (--set \S+), or faultline explain \S+$/m.exec((await run()).out)!;
  expect(flags).toBe('--set idempotencyKey=true');
  expect(JSON.parse((await run(...flags!.split(' '), '--json')).out)).not.toHaveProperty('violation');
});

it('warns about a fault that never happens, as `run` does', async () => {
  const args = ['list-in-place', '--set', 'method=new-file'];
  const { err, status } = await faultline('explain', ...args);
  expect([status, err]).toEqual([0, expect.stringContaining('this fault had no effect')]);
  expect((await faultline('run', ...args)).err).toContain(err);
});
