/** Adds faults to the lessons. The oracle reads only the events of both runs, and shares no code with the judge. */
import { expect, test } from 'vitest';
import { createControlRuns } from '../../src/host/scenario/what-if/control-runs';
import { keptWhatIf } from '../../src/host/scenario/what-if/kept-what-if';
import { NEVER } from '../../src/host/slices';
import { runWhatIf } from '../../src/player/run/what-if';
import { whatIfText } from '../../src/scenario/edit/what-if';
import { runScenario } from '../../src/scenario/run/run';
import { recoveryAt, sentenceOf } from '../../src/trace/lesson';
import { find, matches } from '../../src/trace/match';
import { kindOfFlags } from '../../src/trace/sentence';
import { labelOf, nodeOf } from '../../src/trace/trace';
import type { EventDetails } from '../../src/trace/trace';
import { catalogueSample, scaled, withinBudget } from '../sampling';
import { skipsStoryStep, workOf } from './run-facts';
import { menuFaults, openBundled, pathScenarios, tryWhatIf } from './what-if-trials';
import type { Opened } from './what-if-trials';

const CONVERGENCE = /converge|replicas-agree|devices-agree/;
const CONVERGENCE_LESSONS = ['eventually-consistent', 'read-repair'];
const LOST_WRITE = /survives|vanishes|no-(?:edit|change|photo|field)-lost|no-lost-update/;

function violatedIn({ run: { trace } }: Opened): string[] {
  const lasting = matches(trace, { kind: 'violation' }).filter((event) => !recoveryAt(trace, event));
  return [...new Set(lasting.map((event) => labelOf(trace, event)))].sort();
}

/** The clients' results, the broken invariants, and the results of the consistency checks. */
function factsOf(id: string, opened: Opened): string {
  const { scenario } = opened.draft;
  const { trace, expectations } = runScenario(scenario);
  const results = matches(trace, { kind: 'return' }).map((event) => {
    const { f, status, result } = trace.detail(event) as EventDetails['return'];
    return {
      client: nodeOf(trace, event),
      f,
      status,
      result: scenario.world.model.operations[f]?.returnsDiagnostic ?? result,
    };
  });
  return JSON.stringify([
    matches(trace, { kind: 'invoke' }).length,
    results.sort((a, b) => a.client.localeCompare(b.client)),
    violatedIn(opened).filter((name) => CONVERGENCE_LESSONS.includes(id) || !CONVERGENCE.test(name)),
    scenario.expect.flatMap(({ kind }, k) => (/linearizable|session|isolation/i.test(kind) ? expectations[k]!.ok : [])),
  ]);
}

test.for(catalogueSample(pathScenarios()))(
  'a harmless fault keeps the colour of %s',
  { timeout: 300_000 },
  async (id) => {
    const original = await openBundled(id);
    const { verdict, world } = original.draft.scenario;
    const facts = factsOf(id, original);
    const faults = (await menuFaults(original)).filter((each) => each.do !== 'undo');
    // A late clock drift is almost always harmless, so each lesson has a case.
    const drifts = faults.filter((each) => /drift/i.test(JSON.stringify(each))).slice(-1);
    const ids = world.model.invariants.map((each) => each.id).filter((each) => each.includes('-'));
    let harmless = 0;
    for (const gesture of [...drifts, ...withinBudget(faults, scaled(80, 2))]) {
      const changed = await tryWhatIf(original, gesture);
      if (changed === undefined) continue;
      const { kind, text } = changed.bar!;
      const where = `${changed.words}: ${text}`;
      expect(
        [...ids, '§', 'invariant', 'Protected'].filter((word) => text.includes(word)),
        where,
      ).toEqual([]);
      if (violatedIn(changed).some((name) => LOST_WRITE.test(name))) expect.soft(kind, where).not.toBe('remedy');
      if (factsOf(id, changed) !== facts) continue;
      harmless++;
      // A fault that prevents the checked work is not harmless, although no client notices it.
      const turnsGray = kind === 'neutral' && kindOfFlags(verdict!) === 'remedy';
      if (turnsGray && (workOf(changed).length < workOf(original).length || skipsStoryStep(changed, original)))
        continue;
      expect.soft(kind, where).toBe(kindOfFlags(verdict!));
    }
    expect(harmless).toBeGreaterThan(0);
  },
);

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
