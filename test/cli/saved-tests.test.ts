/** A regression test of a user's code replays its schedule, and then repeats its search. */
import { readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { describe, expect, test, vi } from 'vitest';
import { PAYOUT_CODE, PAYOUT_SCENARIO } from '../user-code/payout';
import { faultline, file, installProgram, pathOf } from './program';

installProgram();

async function savedTest(folder: string, ...options: string[]): Promise<{ name: string; text: string }> {
  file(`${folder}/p.ts`, PAYOUT_CODE);
  const name = `${folder}/saved.scenario.yaml`;
  await faultline(
    'explore',
    file(`${folder}/p.scenario.yaml`, PAYOUT_SCENARIO),
    '--as-test',
    '--out',
    name,
    ...options,
  );
  return { name, text: readFileSync(pathOf(name), 'utf8') };
}

/** Runs a command with a clock that exceeds each time limit at its next reading. */
async function withFastClock<T>(command: () => Promise<T>): Promise<T> {
  let nowMs = performance.now();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 100_000));
  return command().finally(() => clock.mockRestore());
}

describe('a saved test', { tags: 'slow' }, () => {
  test.each([
    ['variant', []],
    ['copy', ['--seed', '2']],
  ])('that is a %s fails until the bug is fixed, also if the timing changes', async (folder, options) => {
    const { name, text } = await savedTest(folder, ...options);
    expect(text.includes('extend:')).toBe(folder === 'variant');
    expect(await faultline('test', name)).toMatchObject({ status: 1, out: expect.stringContaining('it is violated') });
    file(`${folder}/p.ts`, PAYOUT_CODE.replace(': 100', ': 150'));
    const searched = await faultline('test', name);
    expect(searched).toMatchObject({ status: 1, out: expect.stringContaining('once is broken by 1 fault') });
    expect(searched.out).toContain('The saved run passes, but');
    expect(searched.out).not.toContain('no failure is found');
    const fixed = await faultline('test', name, '--set', 'uniqueKey=true', '--require-complete');
    expect(fixed).toMatchObject({ status: 0, out: expect.stringContaining('once holds in') });
    // A test of an earlier release has no search, and is only replayed.
    expect((await faultline('test', file(name, text.replace(/^foundBy:[^]*/m, '')))).status).toBe(0);
  });

  test('gets no remedy from a search that reaches the time limit of explain', async () => {
    const { name } = await savedTest('limit');
    const { out } = await withFastClock(() => faultline('explain', name));
    expect(out).toContain('With uniqueKey: true, once holds in this run, but the search is too long');
    expect(out).toContain('Make the change, and search again.');
    expect(out).not.toContain('What prevents it');
  });

  test('names the option that finishes an unfinished search', async () => {
    const { name } = await savedTest('unfinished');
    const tested = await withFastClock(() => faultline('test', name, '--set', 'uniqueKey=true'));
    expect(tested).toMatchObject({ out: expect.stringMatching(/^SKIP[^]*--seconds N/) });
    expect(tested.out).toContain('run `faultline test` with');
    expect(tested.out).toMatch(/0 not met, 1 unfinished\n$/);
    const longer = await withFastClock(() => faultline('test', name, '--set', 'uniqueKey=true', '--seconds', '999999'));
    expect(longer.out).toContain('once holds in');
    expect((await faultline('explore', name, '--set', 'uniqueKey=true')).out).toContain('once holds in');
    const explored = await faultline('explore', 'raft-failover', '--seconds', '0.01', '--as-test');
    expect(explored.err).toContain('No test was written');
  });

  test('gets the remedies that pass its search, and an error at a wrong line of that search', async () => {
    const { name, text } = await savedTest('remedy', '--seed', '2');
    const { out } = await faultline('explain', name);
    expect(out).toMatch(/uniqueKey: true\. .* holds in the scenario’s whole search/);
    expect(out).toContain('With waitFirst: true, this run passes, but the violation recurs');
    expect(out.match(/^(Why|What prevents it|Steps)$/gm)).toEqual(['Why', 'What prevents it', 'Steps']);
    const wrong = await faultline('test', file(name, `${text}  faults: [{ crash: { node: bnak, at: 1s } }]\n`));
    expect(wrong).toMatchObject({ status: 2, out: expect.stringMatching(`:${text.split('\n').length}:.*bnak`) });
  });
});

describe('a bug that needs no fault', { tags: 'slow' }, () => {
  function writeFlow(folder: string): void {
    file(`${folder}/p.ts`, PAYOUT_CODE.replace('await this.one(Bank).pay();', '$& $&'));
    file(`${folder}/p.scenario.yaml`, PAYOUT_SCENARIO);
  }

  test('gets a saved test, which rejects a partial fix', async () => {
    writeFlow('plain');
    const name = 'plain/p-once.scenario.yaml';
    expect((await faultline('explore', 'plain')).out).not.toContain('Written');
    expect((await faultline('explore', 'plain', '--as-test')).out).toContain(`Written: ${name}`);
    expect(await faultline('test', name)).toMatchObject({ status: 1, out: expect.stringContaining('it is violated') });
    file('plain/p.ts', PAYOUT_CODE);
    expect(await faultline('test', name)).toMatchObject({ status: 1, out: expect.stringContaining('by 1 fault') });
    expect((await faultline('test', name, '--set', 'uniqueKey=true', '--require-complete')).status).toBe(0);
  });

  test('is saved once, unless the saved test was edited', async () => {
    writeFlow('twice');
    const save = async (): Promise<string> => (await faultline('explore', 'twice/p.scenario.yaml', '--as-test')).out;
    const [first, second] = ['twice/p-once.scenario.yaml', 'twice/p-once-2.scenario.yaml'];
    await save();
    const text = readFileSync(pathOf(first), 'utf8');
    file(first, text.replaceAll('\n', '\r\n'));
    expect(await save()).toContain(`Already saved: ${first}`);
    file(first, `${text}seed: 2\n`);
    expect(await save()).toContain(`Written: ${second}`);
    expect(await save()).toContain(`Already saved: ${second}`);
  });

  test('is explained by the name of its folder, unless the folder has logs', async () => {
    writeFlow('named');
    expect((await faultline('explain', 'named')).out).toContain('violates once');
    file('named/n1.log', 'started\n');
    expect((await faultline('explain', 'named')).out).not.toContain('violates once');
  });
});

describe('the other atEnd invariants of a saved test', { tags: 'slow' }, () => {
  const CODE = `${PAYOUT_CODE}\nexport const atEnd = { paid: (world) => world.one(Bank).paid > 0 };`;
  const [PAY, FINISH] = ['await this.one(Bank).pay();', 'this.done = true;'];

  async function savedWithFix(folder: string, fixed: string): Promise<string> {
    const name = `${folder}/saved.scenario.yaml`;
    file(`${folder}/p.ts`, CODE);
    await faultline('explore', file(`${folder}/p.scenario.yaml`, PAYOUT_SCENARIO), '--as-test', '--out', name);
    file(`${folder}/p.ts`, fixed);
    return name;
  }

  test('reject a fix that loses the work', async () => {
    const name = await savedWithFix('lossy', CODE.replace(PAY, `${FINISH} await this.sleep(50); ${PAY}`));
    expect(await faultline('test', name)).toMatchObject({
      status: 1,
      out: expect.stringContaining('paid is broken by 1 fault'),
    });
  });

  test('accept a correct fix that recovers only after the end of the saved run', async () => {
    const name = await savedWithFix('late', CODE.replace(': 100', ': 1900'));
    const tested = await faultline('test', name, '--set', 'uniqueKey=true');
    expect(tested).toMatchObject({ status: 0, out: expect.stringContaining('once and paid hold in') });
    file(name, readFileSync(pathOf(name), 'utf8').replace('- holds: once', '$&\n  - holds: paid'));
    expect((await faultline('test', name, '--set', 'uniqueKey=true')).status, 'if the replay checks it').toBe(1);
  });

  test('stay in a test that is saved from the test', async () => {
    const name = await savedWithFix('again', CODE);
    await faultline('explore', name, '--as-test', '--out', 'again/second.scenario.yaml');
    const text = readFileSync(pathOf('again/second.scenario.yaml'), 'utf8');
    expect(text.match(/holds: \w+|foundBy/g)).toEqual(['holds: once', 'foundBy', 'holds: paid']);
  });
});

describe('a saved test after a refactoring', { tags: 'slow' }, () => {
  const DUPLICATES = PAYOUT_SCENARIO.replace('[crash], nodes: [worker]', '[duplicate]');
  const RENAMED = PAYOUT_CODE.replaceAll('pay()', 'transfer()');

  async function refactored(folder: string, code: string): Promise<{ name: string; text: string }> {
    const name = `${folder}/saved.scenario.yaml`;
    file(`${folder}/p.ts`, PAYOUT_CODE);
    await faultline('explore', file(`${folder}/p.scenario.yaml`, DUPLICATES), '--as-test', '--out', name);
    file(`${folder}/p.ts`, code);
    return { name, text: readFileSync(pathOf(name), 'utf8') };
  }

  test.each([
    ['method', RENAMED, '', 'the code has no message "pay"'],
    ['node', PAYOUT_CODE.replaceAll('Bank', 'Ledger'), '', 'the code has no node "bank"'],
    ['role', PAYOUT_CODE.replaceAll('Bank', 'Ledger'), 'nodes: { bank: [bank] }\n', 'the code has no node "bank"'],
    ['call', RENAMED.replace('paid = 0;', 'paid = 0; pay() {}'), '', 'the run does not send that "pay" message'],
  ])('says that its fault has lost its %s, and searches', async (folder, code, keys, reason) => {
    const { name, text } = await refactored(folder, code);
    file(name, text + keys);
    const notice = `The saved fault no longer applies, because ${reason}[^]*`;
    const broken = await faultline('test', name);
    expect(broken).toMatchObject({ status: 1, out: expect.stringMatching(`${notice}once is broken by 1 fault`) });
    const fixed = await faultline('test', name, '--set', 'uniqueKey=true');
    expect(fixed).toMatchObject({ status: 0, out: expect.stringMatching(`^ok[^]*${notice}once holds in`) });
  });

  test.each([
    ['without-search', /^foundBy:[^]*/m, ''],
    ['expecting-violation', 'holds:', 'violated:'],
    ['with-typo', 'nth:', 'nht:'],
  ])('is an error in a file %s', async (folder, before, after) => {
    const { name, text } = await refactored(folder, RENAMED);
    const tested = await faultline('test', file(name, text.replace(before, after)));
    expect(tested).toMatchObject({ status: 2, out: expect.stringContaining('unknown message type "pay"') });
  });
});
