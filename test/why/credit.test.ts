// @module-tag slow
/** A remedy gets credit only from a run that needs it, and that has its step and the scenario's faults. */
import { expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { keptWhatIf } from '../../src/host/scenario/what-if/kept-what-if';
import { runWhatIf } from '../../src/player/run/what-if';
import type { Gesture } from '../../src/scenario/edit/gesture';
import { runScenario } from '../../src/scenario/run/run';
import type { Scenario } from '../../src/scenario/scenario';
import { sentenceOf } from '../../src/trace/lesson';
import { find } from '../../src/trace/match';
import { reportOf, whyLines } from '../../src/why/report';
import type { WhyReport } from '../../src/why/report';
import { stepsOf } from '../../src/why/steps';
import { comparedTrace } from './remedy-texts';
import { openBundled, tryWhatIf } from './what-if-trials';
import type { Opened } from './what-if-trials';

const param = (name: string, value: string | boolean): Gesture => ({ do: 'set-param', name, value });

function lose({ run }: Opened, type: string, nth: number): Gesture {
  return { do: 'lose', event: find(run.trace, { kind: 'send', type, nth }) };
}

/** Returns the outcome of a gesture on `shown`, after checking that the bar, Compare, Keep and the player agree. */
async function outcomeEverywhere(
  original: Opened,
  shown: Opened,
  gesture: Gesture,
): Promise<{ text: string; kind: string; shownText: string }> {
  const trial = (await tryWhatIf(shown, gesture, original))!;
  const { text } = trial;
  const { kind, text: shownText } = sentenceOf(trial.run.trace)!;
  expect([kind, shownText]).toEqual([trial.bar!.kind, trial.bar!.text]);
  const kept = (await keptWhatIf(original.draft, trial.draft))!;
  for (const trace of [(await comparedTrace(original, trial))!, runScenario(kept.draft.scenario).trace]) {
    expect(sentenceOf(trace)!.text).toBe(trial.bar!.text);
    expect(sentenceOf(trace)!.kind).toBe(kind);
  }
  const played = runWhatIf({ scenario: shown.draft.text, original: original.draft.text, gesture });
  expect(played).toMatchObject({ run: { whatIf: { verdict: trial.bar } } });
  return { text, kind, shownText };
}

function explain(scenario: Scenario): { report: WhyReport; text: string } {
  const { trace } = runScenario(scenario);
  const steps = stepsOf(trace);
  const report = runToEnd(reportOf(scenario, trace, steps));
  return { report, text: whyLines(report, steps).join('\n') };
}

test('an idempotency key gets no credit if the retry is lost', async () => {
  const original = await openBundled('reply-lost');
  const remedied = (await tryWhatIf(original, param('idempotencyKey', true)))!;
  const { text, kind } = await outcomeEverywhere(original, remedied, lose(remedied, 'Charge', 2));
  expect(text).not.toMatch(/because of|recognizes/);
  expect(text).toContain('The original failure is also absent without an idempotency key.');
  expect(kind).toBe('neutral');
});

test('an idempotency key keeps its credit if only the second reply is lost', async () => {
  const original = await openBundled('reply-lost');
  const remedied = (await tryWhatIf(original, param('idempotencyKey', true)))!;
  const { text, kind } = await outcomeEverywhere(original, remedied, lose(remedied, 'Reply', 2));
  expect(text).toContain('because of an idempotency key. The server recognizes the retry');
  // alice’s charge now times out.
  expect(kind).toBe('neutral');
});

test.each([
  ['split-brain', param('fence', true), 'does not demonstrate fencing the old leader', 'ch5/split-brain-stonith'],
  ['list-in-place', param('method', 'new-file'), 'does not test an atomic rename', 'ch7/list-new-file'],
])('%s does not demonstrate a remedy, so Why opens the bundled one', async (id, gesture, reason, scenario) => {
  const original = await openBundled(id);
  const { text, kind, shownText } = await outcomeEverywhere(original, original, gesture);
  expect(text).not.toMatch(/because of|powers off|replaces the list/);
  expect(text).toContain(reason);
  // The colour is that of the design, and the bar has the reservation.
  expect([kind, shownText]).toEqual([id === 'split-brain' ? 'remedy' : 'neutral', expect.stringContaining(reason)]);
  const { report } = explain(original.draft.scenario);
  expect(report.violation && report.remedies.changes.find((each) => each.scenario === scenario)?.params).toEqual({});
});

test('a fourth general is offered only while the violation needs the traitor', async () => {
  const original = await openBundled('generals-three-lieutenant-lies');
  const { scenario } = original.draft;
  const withRound = (round: number): string =>
    explain({ ...scenario, world: { ...scenario.world, params: { ...scenario.world.params, round } } }).text;
  expect(withRound(90_000)).toContain('With four generals');
  expect(withRound(90_000)).not.toContain('too late');
  expect(withRound(25_000)).not.toMatch(/With four generals|are tied/);
  expect(withRound(25_000)).toContain('An order arrives too late');
  const lost = (await tryWhatIf(original, lose(original, 'Order', 1)))!;
  const { text } = explain((await keptWhatIf(original.draft, lost.draft))!.draft.scenario);
  expect(text).toContain('violates ic2');
  expect(text).not.toContain('With four generals');
});

test('the switch of a remedy says why the remedy works', async () => {
  const trial = await tryWhatIf(await openBundled('reply-lost'), param('idempotencyKey', true));
  expect(trial!.bar!.text).toContain('recognizes the idempotency key of the retry, so alice is charged only once.');
});

test('the atomicity of two-phase commit is not called luck after a lost vote', async () => {
  const original = await openBundled('commit-all-yes');
  const trial = await tryWhatIf(original, lose(original, 'Yes', 1));
  expect(trial!.bar!.text).toMatch(/abort/);
  expect(trial!.bar!.text).not.toMatch(/may still fail/);
});
