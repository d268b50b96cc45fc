import { describe, expect, test } from 'vitest';
import type { CheckControl, CheckResult } from '../../../src/host/scenario/open/live-verdict';
import { editedFailures } from '../../../src/host/scenario/what-if/edited-failures';
import { nextStep, runEditedFailure } from '../../../src/host/scenario/what-if/what-if-edits';
import type { NextStep } from '../../../src/host/scenario/what-if/what-if-edits';
import { openDraft } from '../../../src/scenario/edit/draft';
import type { Draft } from '../../../src/scenario/edit/draft';
import { outcomeTitle, outcomesOf } from '../../../src/scenario/language/lenses';
import { KIND } from '../../../src/trace/trace';
import { PAYOUT_CODE, PAYOUT_SCENARIO } from '../../user-code/payout';
import { CODE, EXAMPLE, SCENARIO, UNSAFE_CODE, lineOf, openProtocol } from './open-protocol';

const RULE = 'acknowledged-writes-survive';

describe('live verdict', () => {
  test('states what was tried on the example of New Protocol, and shows its own run', { tags: 'slow' }, async () => {
    const { open, feed, live } = await openProtocol();
    expect(live.verdict?.state).toBe('passed');
    expect(live.verdict?.text).toMatch(new RegExp(`^${RULE} holds in [\\d,]+ schedules with up to 1 fault`));
    expect(feed.run).toBe(open.run);
    expect(open.run).toMatchObject({ verdicts: [{ ok: true }], code: { warnings: [] } });
  });

  test(
    'shows the smallest failing run after an edit of the code, and its replay after the fix',
    { tags: 'slow' },
    async () => {
      const { open, feed, live, edit } = await openProtocol();
      await edit(CODE, UNSAFE_CODE);
      expect(live.verdict).toEqual({
        state: 'failed',
        text: expect.stringMatching(`^${RULE} is broken by 1 fault \\(.*follower.*\\): the follower lacks “`),
      });
      const { run, event } = live.failing!;
      expect(feed.run).toBe(run);
      expect(run.trace.kind[event]).toBe(KIND.violation);
      expect(run.verdicts).toEqual([{ text: `holds: ${RULE}`, ok: false, event }]);
      expect([...run.trace.kind.subarray(0, run.trace.length)].filter((kind) => kind === KIND.invoke)).toHaveLength(1);
      expect(open.text).toBe(EXAMPLE.scenario);

      await edit(CODE, EXAMPLE.code);
      expect([live.verdict?.state, live.failing, feed.run]).toEqual(['passed', undefined, live.replay]);
      expect(feed.run!.scenario!.world.faults).toEqual(run.scenario!.world.faults);
      live.showFailingRun(false);
      expect(feed.run).toBe(open.run);
    },
  );

  test('keeps the chapter link of the scenario on the failing run and its what-if', { tags: 'slow' }, async () => {
    const see = 'ch8/unreliable-networks#idempotency-keys';
    const { live } = await openProtocol(UNSAFE_CODE, `${EXAMPLE.scenario}notes: [{ text: No loss., see: "${see}" }]\n`);
    const { run } = live.failing!;
    const draft = { scenario: { ...run.scenario!, notes: [] }, text: '' };
    const whatIf = await runEditedFailure(draft as never, [], run);
    expect([run.notes, whatIf.notes]).toEqual([[{ event: -1, see }], [{ event: -1, see }]]);
  });

  test(
    'shows the failing run after an edit of the scenario, and the own run for a what-if',
    { tags: 'slow' },
    async () => {
      const { open, feed, live, edit } = await openProtocol(UNSAFE_CODE);
      await edit(SCENARIO, EXAMPLE.scenario.replace('at: 100ms', 'at: 150ms'));
      expect(live.verdict?.state).toBe('failed');
      expect(feed.run).toBe(live.failing!.run);
      const step = { base: open.text, text: open.text.replace('150ms', '160ms'), patch: [], name: 'Move' };
      open.setWhatIf([step as never]);
      await open.settled();
      await live.settled();
      expect([live.verdict?.state, feed.run]).toEqual(['failed', open.run]);
    },
  );

  test('shows the own run for a cell of the table, until the code changes', { tags: 'slow' }, async () => {
    const { open, feed, live, edit } = await openProtocol(UNSAFE_CODE);
    live.showOwnRunOnce();
    expect(feed.run).toBe(open.run);
    await edit(CODE, `${UNSAFE_CODE}\n`);
    expect(feed.run!.info.isFailingRun).toBe(true);
  });

  test('keeps the choice of the own run across edits of the code', { tags: 'slow' }, async () => {
    const { open, feed, live, edit } = await openProtocol(UNSAFE_CODE);
    live.showFailingRun(false);
    await edit(CODE, `${UNSAFE_CODE}\n`);
    expect(feed.run).toBe(open.run);
    live.showFailingRun(true);
    expect(feed.run).toBe(live.failing!.run);
  });

  test('keeps the last run and withdraws the verdict while the code has a syntax error', { tags: 'slow' }, async () => {
    const { open, feed, live, edit } = await openProtocol(UNSAFE_CODE);
    const { run } = live.failing!;
    await edit(CODE, UNSAFE_CODE.replace('log: string[] = [];', 'log = ;'));
    expect([feed.run, live.verdict, feed.problems]).toEqual([run, undefined, []]);
    expect(open.problems).toMatchObject([{ inFile: { file: CODE, line: lineOf(UNSAFE_CODE, 'log: string') } }]);
  });

  test('draws the own run up to an error, without a search', { tags: 'slow' }, async () => {
    const code = UNSAFE_CODE.replace('this.log.push(value)', 'throw new Error("full")');
    const { open, feed, live, edit } = await openProtocol(UNSAFE_CODE);
    await edit(CODE, code);
    expect([feed.run, live.verdict]).toEqual([open.run, undefined]);
    expect(feed.run!.code!.error).toMatchObject({ file: CODE, line: lineOf(code, '"full"'), message: /full/ });
    expect([...feed.run!.trace.kind]).toContain(KIND.deliver);
  });

  test('finds an error that occurs only after a crash', { tags: 'slow' }, async () => {
    const recover = 'recover() { if (this.log.length > 0) throw new Error("replay"); }\n  append(value';
    const code = EXAMPLE.code.replace('append(value', recover);
    const { open, feed, live } = await openProtocol(code);
    expect(open.run!.code!.error).toBeUndefined();
    expect(live.verdict?.state).toBe('failed');
    expect(feed.run!.code!.error).toMatchObject({ line: lineOf(code, '"replay"') });
    expect(live.failing!.event).toBe(feed.run!.trace.length - 1);
  });

  test('does not search a scenario without explore, or one that expects a violation', async () => {
    for (const scenario of [EXAMPLE.scenario.replace(/^explore.*/m, ''), EXAMPLE.scenario.replace('holds', 'violated')])
      expect((await openProtocol(UNSAFE_CODE, scenario)).live.verdict).toBeUndefined();
  });

  test('cancels the check of an older text, and ignores its result', { tags: 'slow' }, async () => {
    const checks: { control: CheckControl; resolve(result: CheckResult): void }[] = [];
    const { live, change, settled } = await openProtocol(
      EXAMPLE.code,
      EXAMPLE.scenario,
      (control) => new Promise((resolve) => checks.push({ control, resolve })),
    );
    await change(CODE, UNSAFE_CODE);
    await expect
      .poll(() => checks.map(({ control }) => control.cancellation.isCancellationRequested))
      .toEqual([true, false]);
    checks[1]!.resolve({ state: 'stopped', text: 'new' });
    checks[0]!.resolve({ state: 'solved', text: 'old' });
    await settled();
    expect(live.verdict).toEqual({ state: 'stopped', text: 'new' });
    live.restart();
    await expect.poll(() => checks.length).toBe(3);
    live.dispose();
  });

  test('has no ghost across an edit of the code', { tags: 'slow' }, async () => {
    const { open, edit } = await openProtocol();
    await edit(SCENARIO, EXAMPLE.scenario.replace('at: 100ms', 'at: 150ms'));
    expect(open.run!.ghost).toBeDefined();
    await edit(CODE, UNSAFE_CODE);
    expect([open.run!.ghost, open.textBefore]).toEqual([undefined, undefined]);
  });
});

describe('a replay that passes', { tags: 'slow' }, () => {
  test('gets the verdict of a search with the parameters of its what-if', async () => {
    const { open, feed, live, settled } = await openProtocol(PAYOUT_CODE, PAYOUT_SCENARIO);
    const [original, verdict] = [feed.run!, live.verdict];
    const switchOn = async (name: string) => {
      const { draft } = openDraft(original.code!.scenarioText!, [], open.files) as { draft: Draft };
      const next = nextStep([], draft, { do: 'set-param', name, value: true }, undefined) as NextStep;
      const replay = await runEditedFailure(next.draft, [next.step], original);
      expect(replay.ghost!.outcome!.text).toMatch(/^No violation in this run/);
      editedFailures.set(replay, { steps: [next.step], previous: original, original });
      feed.pin(replay);
      expect(live.verdict?.state).toBe('checking');
      await settled();
      return replay;
    };
    await switchOn('waitFirst');
    expect(live.verdict?.state).toBe('failed');
    expect(feed.run!.scenario!.world.params['waitFirst']).toBe(true);
    expect(editedFailures.get(feed.run!)!.steps).toMatchObject([
      { isSearchFailure: true, words: expect.stringMatching(/, with the faults of a new search$/) },
    ]);
    expect(feed.run!.trace.kind[live.failing!.event]).toBe(KIND.violation);

    feed.pin(editedFailures.get(feed.run!)!.previous);
    expect(live.verdict).toEqual(verdict);
    expect(live.failing?.run).toBe(original);

    await switchOn('uniqueKey');
    expect(feed.run!.scenario!.world.params).toEqual({ waitFirst: false, uniqueKey: true });
    expect([live.verdict?.state, live.failing, open.brokenRule]).toEqual(['passed', undefined, 'once']);
  });

  test('is followed by the search of a saved test', async () => {
    const { feed, live, edit } = await openProtocol(PAYOUT_CODE, PAYOUT_SCENARIO);
    await edit(SCENARIO, feed.run!.code!.scenarioText!);
    expect(live.verdict).toEqual({
      state: 'failed',
      text: expect.stringMatching(
        /^once is broken in the run of this test, by 1 fault \(the worker crashes .*\): it is paid twice\.$/,
      ),
    });
    await edit(CODE, PAYOUT_CODE.replace(': 100', ': 150'));
    expect([live.verdict?.state, feed.run!.info.isFailingRun]).toEqual(['failed', true]);
  });

  test('is found again if the fault of a saved test no longer applies', async () => {
    const scenario = PAYOUT_SCENARIO.replace('[crash], nodes: [worker]', '[duplicate]');
    const { feed, live, edit } = await openProtocol(PAYOUT_CODE, scenario);
    await edit(SCENARIO, feed.run!.code!.scenarioText!);
    const renamed = PAYOUT_CODE.replaceAll('pay()', 'transfer()');
    await edit(CODE, renamed);
    expect(live.verdict?.text).toMatch(/^The saved fault no longer applies.* once is broken by 1 fault .*transfer/);
    expect(feed.run!.info.isFailingRun).toBe(true);
    await edit(CODE, renamed.replace('uniqueKey: false', 'uniqueKey: true'));
    expect(live.verdict).toMatchObject({ state: 'passed', text: expect.stringMatching(/^The saved fault no longer/) });
  });
});

describe('the scenario beside the code', { tags: 'slow' }, () => {
  test('has no “as expected” about a rule that the search has broken', async () => {
    const { open, edit } = await openProtocol(UNSAFE_CODE);
    const titles = () => outcomesOf(open.run!, undefined, open.brokenRule).map(outcomeTitle);
    expect([open.run!.verdicts[0]!.ok, titles()]).toEqual([true, ['✗ not met in the failing run']]);
    await edit(CODE, EXAMPLE.code);
    expect(titles()).toEqual(['✓ as expected']);
  });

  test('has no “as expected” about a rule that a what-if breaks', async () => {
    const own = (await openProtocol(UNSAFE_CODE)).open.run!;
    const whatIf = await openProtocol(UNSAFE_CODE, `${EXAMPLE.scenario}faults: [{ lose: { type: append } }]\n`);
    expect(outcomeTitle(outcomesOf(own, whatIf.open.run, undefined)[0]!)).toBe('✗ not met in the what-if');
  });

  test('gets no all-clear if the code exports its rules under another name', async () => {
    const scenario = EXAMPLE.scenario.replace(/^expect:[^]*/m, '');
    const { live } = await openProtocol(UNSAFE_CODE.replace('const atEnd', 'const rules'), scenario);
    expect(live.verdict).toMatchObject({
      state: 'warning',
      text: expect.stringMatching(/^Warning: the code exports no invariant in /),
    });
  });

  test.each([
    ['node', 'alice', 'carol'],
    ['operation', 'save', 'store'],
    ['rule', RULE, 'durable'],
    ['parameter', 'retries', 'attempts'],
    ['role', 'Follower', 'Standby'],
  ])(
    'names the line to change after the rename of one %s, and then shows the failing run',
    async (_, before, after) => {
      const code = `${UNSAFE_CODE.replace('Client,', 'Client, parameters,')}parameters({ retries: 1 });`;
      const scenario = `${EXAMPLE.scenario}params: { retries: 2 }\nnodes: { follower: 1 }\n`;
      const { open, feed, live, edit } = await openProtocol(code, scenario);
      await edit(CODE, code.replaceAll(before, after));
      expect(feed.problems[0]).toMatchObject({
        line: lineOf(scenario, `${before.toLowerCase()}${before === 'Follower' ? ':' : ''}`),
        message: expect.stringContaining(after.toLowerCase()),
      });
      await edit(SCENARIO, scenario.replaceAll(before.toLowerCase(), 'x'));
      await edit(SCENARIO, scenario.replaceAll(before.toLowerCase(), after.toLowerCase()));
      expect(open.problems).toEqual([]);
      expect(feed.run).toBe(live.failing!.run);
    },
  );
});
