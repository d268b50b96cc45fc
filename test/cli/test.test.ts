// @module-tag slow
/** End-to-end tests of `faultline test`, as used in CI. */
import { beforeAll, expect, test } from 'vitest';
import { faultline, file, installProgram } from './program';

installProgram();

const charge = (expectation: string): string =>
  `faultline: 1\ntitle: One charge\nmodel: request-reply\nworkload: [ { at: 0ms, client: alice, op: charge } ]\nexpect:\n  - ${expectation}\n`;

beforeAll(() => {
  file('all/good.scenario.yaml', charge('holds: charged-at-most-once'));
  file('all/deep/er/bad.scenario.yaml', charge('violated: charged-at-most-once'));
  file('all/node_modules/theirs.scenario.yaml', 'not ours');
});

test('runs all scenarios under a folder and reflects the results in the exit status', async () => {
  const all = await faultline('test', 'all');
  expect(all.status).toBe(1);
  expect(all.out).toContain('ok    all/good.scenario.yaml: One charge\n');
  expect(all.out).toContain(
    '      violated: charged-at-most-once (all/deep/er/bad.scenario.yaml:6)\n        it is never violated\n',
  );
  expect(all.out).toMatch(/2 scenarios, 2 expectations: 1 met, 1 not met\n$/);
  expect((await faultline('test', 'all/good.scenario.yaml', '--format', 'tap')).status).toBe(0);
});

const TWICE =
  'faultline: 1\ntitle: Twice\nmodel: request-reply\nworkload: [ { at: 0ms, client: alice, op: charge } ]\n' +
  'faults: [ { lose: { type: Reply, nth: 1 } } ]\n';
const UNCHECKED = /violated, but not in `expect`: charged-at-most-once at \d+ ms: alice is charged twice/;

test('says that a file has no expectations, names its violations, and still exits with 0', async () => {
  file('unchecked/none.scenario.yaml', TWICE);
  const { status, out } = await faultline('test', 'unchecked/none.scenario.yaml');
  expect(status).toBe(0);
  expect(out).toContain('      no expectations: checked only that the run ends\n');
  expect(out).toMatch(UNCHECKED);
  expect(out).toMatch(/\n1 scenario, no expectations\n$/);
  expect((await faultline('test', 'unchecked/none.scenario.yaml', 'all/good.scenario.yaml')).out).toMatch(
    /2 scenarios, 1 expectation: 1 met, 0 not met, 1 scenario without expectations\n$/,
  );
});

test('names a violation only if no expectation checks it', async () => {
  file('unchecked/other.scenario.yaml', `${TWICE}expect: [ { event: { kind: lose } } ]\n`);
  file('unchecked/named.scenario.yaml', `${TWICE}expect: [ { violated: charged-at-most-once } ]\n`);
  expect(await faultline('test', 'unchecked/other.scenario.yaml')).toMatchObject({
    status: 0,
    out: expect.stringMatching(UNCHECKED) as string,
  });
  expect((await faultline('test', 'unchecked/named.scenario.yaml')).out).not.toMatch(UNCHECKED);
});

test.each([
  ['an expectation', 'expect: [ { event: { kind: invoke } } ]\n'],
  ['no expectation', ''],
])('`--seeds` names an unchecked violation of a later seed, in a file with %s', async (_, expectations) => {
  const lossy = TWICE.replace(/faults: .*/, 'network: { loss: 0.2 }\nseed: 1');
  const path = file(`unchecked/seeds-${expectations.length}.scenario.yaml`, lossy + expectations);
  expect((await faultline('test', path)).out).not.toMatch(UNCHECKED);
  const { status, out } = await faultline('test', path, '--seeds', '30');
  expect(status).toBe(0);
  expect(out.match(/violated, but not in .*/g)).toEqual([expect.stringMatching(UNCHECKED)]);
  const seed = /\(with seed (\d+)\)/.exec(out)![1]!;
  expect(
    (await faultline('test', file('unchecked/seed.scenario.yaml', lossy.replace(/seed: \d+/, `seed: ${seed}`)))).out,
  ).toMatch(UNCHECKED);
});

test.each(['run', 'test'])('`%s` offers a search for an expected violation that does not occur', async (command) => {
  const outputOf = async (path: string): Promise<string> => {
    const { out, err } = await faultline(command, path);
    return out + err;
  };
  expect(await outputOf('all/deep/er/bad.scenario.yaml')).toContain('`faultline explore`');
  expect(await outputOf('all/good.scenario.yaml')).not.toContain('explore');
});

test('a search keeps the faults of the file that follow an event, and its result replays', async () => {
  const pause = 'faults: [ { pause: { node: shop, after: { kind: deliver }, for: 5ms } } ]\n';
  const path = file('searched/paused.scenario.yaml', charge('holds: charged-at-most-once') + pause);
  const written = /Written: (.+)/.exec((await faultline('explore', path)).out)![1]!;
  expect((await faultline('run', written, '--format', 'jsonl')).out).toMatch(/"kind":"pause"[^]*"kind":"violation"/);
});

test('`run --json` is `run --format json`', async () => {
  const [short, long] = await Promise.all([
    faultline('run', 'reply-lost', '--json'),
    faultline('run', 'reply-lost', '--format', 'json'),
  ]);
  expect(short).toEqual({ ...long, status: 0 });
  expect(await faultline('run', 'reply-lost', '--json', '--format', 'svg')).toMatchObject({ status: 2 });
});

test('reports an invalid file as an error, not a failure, and still runs the other files', async () => {
  file('wrong/a.scenario.yaml', 'faultline: 1\ntitle: x\nmodel: rafft\n');
  file('wrong/b.scenario.yaml', charge('holds: charged-at-most-once'));
  const { status, out, err } = await faultline('test', 'wrong', '--format', 'junit');
  expect([status, err]).toEqual([2, '']);
  expect(out).toContain('tests="2" failures="0" errors="1"');
  expect(out).toContain('did you mean raft?');
  expect(await faultline('test', 'all/node_modules/nothing')).toMatchObject({ status: 2 });
  expect(await faultline('test', '--seeds', 'many')).toMatchObject({
    status: 2,
    err: expect.stringContaining('--seeds must be a number') as string,
  });
});

test('--explore reports a counterexample as a failure and prints its scenario', async () => {
  const searched = `${charge('holds: charged-at-most-once')}explore: { faults: 1, only: [lose] }\n`;
  file('searched/naive.scenario.yaml', searched);
  file('searched/keyed.scenario.yaml', `${searched}params: { idempotencyKey: true }\n`);
  const { status, out } = await faultline('test', 'searched', '--explore');
  expect(status).toBe(1);
  expect(out).toContain('ok    searched/keyed.scenario.yaml');
  expect(out).toContain('\n          - lose: { type: Reply, from: shop, to: alice, nth: 1 }\n');
});

test('says that the search of a scenario has not run without --explore', async () => {
  const text = `${charge('holds: charged-at-most-once')}explore: { faults: 1, only: [lose] }\n`;
  const name = file('unsearched.scenario.yaml', text);
  expect(await faultline('test', name)).toMatchObject({ status: 0, err: expect.stringContaining('add --explore') });
  expect((await faultline('test', name, '--explore')).err).not.toContain('add --explore');
  expect((await faultline('explain', name)).out).toContain('`faultline explore` searches');
  expect((await faultline('explain', 'reply-lost-with-key')).out).not.toContain('faultline explore');
});

test('a search that omits activity warns with the line to change, and exits with 0', async () => {
  const text = `${charge('holds: charged-at-most-once')}explore: { faults: 1, only: [lose], until: 1ms }`;
  const [name, line] = [file('limited.scenario.yaml', text), text.split('\n').length];
  const tested = await faultline('test', name, '--explore');
  expect([tested.status, tested.out]).toEqual([0, expect.stringMatching(`^WARN .*\\n +Warning: .*line ${line}`)]);
  const explored = await faultline('explore', name, '--json', '--seed=2');
  expect([explored.status, JSON.parse(explored.out)]).toMatchObject([
    0,
    { verdict: 'passed', tried: ['lost messages'], warnings: [{ key: 'explore.until', line }] },
  ]);
});

test.each([
  ['tap', /^ +ok 2 - no failure is found\n +---\n(.*?)\n +\.\.\.$/ms],
  ['junit', /<testcase name="no failure is found"[^>]*>\s*<system-out>(.*?)<\/system-out>\s*<\/testcase>/s],
])('the %s report has the warning and the limits of a passed search', async (format, passedCase) => {
  const text = `${charge('holds: charged-at-most-once')}explore: { faults: 1, only: [lose], until: 1ms }`;
  const { status, out } = await faultline('test', file('limited.scenario.yaml', text), '--explore', '--format', format);
  expect(status).toBe(0);
  expect(passedCase.exec(out)?.[1]).toMatch(
    /Warning: .* holds in .*Tried: lost messages.*Not tried: .*pauses; partitions/s,
  );
});

test.each([
  ['transfer-record-only', '--orders'],
  ['cache-remote-marker', '--only=crash'],
])('the counterexample that explore writes for %s with %s is a standalone scenario', async (id, option) => {
  const name = `${id}-found.scenario.yaml`;
  expect(await faultline('explore', id, option, '--out', name)).toMatchObject({
    status: 1,
    out: expect.stringContaining(`Written: ${name}`) as string,
  });
  expect((await faultline('test', name)).out).toContain('1 met, 0 not met');
});

test('an unfinished search says so, and fails only with --require-complete', async () => {
  const args = ['explore', 'raft-failover', '--seconds', '0.01', '--json'];
  const [lenient, strict] = [await faultline(...args), await faultline(...args, '--require-complete')];
  expect([lenient.status, strict.status]).toEqual([0, 3]);
  expect(JSON.parse(lenient.out)).toMatchObject({ verdict: 'unfinished', complete: false, unfinished: { faults: 1 } });
});
