/** Examples of changes that keep a colour. added-faults.test.ts checks all lessons. */
import { expect, test } from 'vitest';
import { createControlRuns } from '../../src/host/scenario/what-if/control-runs';
import { keptWhatIf } from '../../src/host/scenario/what-if/kept-what-if';
import { NEVER } from '../../src/host/slices';
import { runWhatIf } from '../../src/player/run/what-if';
import { whatIfText } from '../../src/scenario/edit/what-if';
import { runScenario } from '../../src/scenario/run/run';
import { sentenceOf } from '../../src/trace/lesson';
import { find, matches } from '../../src/trace/match';
import { violatedIn } from './oracles/colour';
import { openBundled, tryWhatIf } from './what-if-trials';

test('a quorum tolerates a lost Put: the bar, the ring and the tracks stay green', async () => {
  const original = await openBundled('quorum-majority');
  const event = find(original.run.trace, { kind: 'send', type: 'Put', to: 'replica-3' });
  const changed = (await tryWhatIf(original, { do: 'lose', event }))!;
  expect(violatedIn(changed)).toEqual(['replicas-converge']);
  expect(changed.bar).toMatchObject({
    kind: 'remedy',
    text: expect.stringMatching(/No read is stale.*replica-3 has nothing/),
  });
  expect(sentenceOf(changed.run.trace)?.kind).toBe('remedy');
  const { draft } = changed;
  const kept = (await keptWhatIf(original.draft, draft))!;
  expect(sentenceOf(runScenario(kept.draft.scenario).trace)).toMatchObject({ kind: 'remedy', text: changed.bar!.text });
  const runs = createControlRuns(
    { draft, controls: draft.scenario.controls!, steps: [], original: original.run },
    NEVER,
  );
  expect(await runs.track(0, [1, 1])).toEqual(['violation', 'protected', 'protected harm']);
  expect(await runs.track(1, [1, 1])).toEqual(['violation', 'protected', 'protected']);
});

test('a replica that stays behind is a failure if convergence is the lesson', async () => {
  const original = await openBundled('read-repair');
  const { trace } = original.run;
  const repair = matches(trace, { kind: 'send', to: 'replica-3' }).at(-1)!;
  const changed = (await tryWhatIf(original, { do: 'lose', event: repair }))!;
  expect([violatedIn(changed), changed.bar!.kind]).toEqual([['replicas-converge'], 'failure']);
});

test.for([
  ['cap-answer', 'refuse'],
  ['cap-refuse', 'answer'],
] as const)('the other side of %s is neutral, in the editor and the player', async ([id, value]) => {
  const original = await openBundled(id);
  const gesture = { do: 'set-param', name: 'mode', value } as const;
  const { bar, run, draft } = (await tryWhatIf(original, gesture))!;
  expect(bar).toMatchObject({ kind: 'neutral', text: expect.stringMatching(/Trade-off: .*rejects.*stale/) });
  expect(sentenceOf(run.trace)?.kind).toBe('neutral');
  const kept = (await keptWhatIf(original.draft, draft))!;
  expect(sentenceOf(runScenario(kept.draft.scenario).trace)?.kind).toBe('neutral');
  const response = runWhatIf({ scenario: whatIfText(original.draft, 'What-if'), writtenKind: 'neutral', gesture });
  expect(response).toMatchObject({ run: { whatIf: { verdict: bar } } });
});
