// @module-tag slow
/** Does each task with the entries of the menu, over its range of times. */
import { expect, test } from 'vitest';
import type { ChangeTarget } from '../../src/base/change-menu';
import { keptWhatIf } from '../../src/host/scenario/what-if/kept-what-if';
import { LESSONS, experimentsOf } from '../../src/notes/course/lessons';
import { runWhatIf } from '../../src/player/run/what-if';
import type { Gesture } from '../../src/scenario/edit/gesture';
import { whatIfText } from '../../src/scenario/edit/what-if';
import type { FaultPattern, TimeRange } from '../../src/scenario/experiment';
import { changeMenuOf } from '../../src/scenario/offers/menu';
import { changeSetupOf } from '../../src/scenario/offers/setup';
import { taskOf } from '../../src/scenario/tasks';
import { sentenceOf } from '../../src/trace/lesson';
import { find } from '../../src/trace/match';
import { baselineOf } from '../../src/why/outcome/baseline';
import { outcomeOf } from '../../src/why/outcome/written';
import { catalogueSample, sampleOf } from '../sampling';
import { TASK_CLAIMS, factsOf } from './oracles/task-claims';
import { openBundled, tryWhatIf } from './what-if-trials';
import type { Opened, Trial } from './what-if-trials';

const HINTED = [...LESSONS.keys()].filter((id) => experimentsOf(id).buttons.some(({ hint }) => hint !== undefined));

function menuGesture({ draft, run: { trace } }: Opened, { fault, ranges }: FaultPattern, us: number): Gesture {
  const select = (target: ChangeTarget, verb: string): Gesture => {
    const { entries } = changeMenuOf(changeSetupOf(draft.scenario.world), trace, target);
    return entries.find(({ label }) => label.toLowerCase().startsWith(verb))!.change.gesture;
  };
  const [field] = Object.keys(ranges!);
  if (fault.kind === 'lose' || fault.kind === 'delay') {
    const rule = { kind: 'send', type: fault.type!, node: fault.from!, to: fault.to!, nth: fault.nth! } as const;
    const gesture = select({ message: find(trace, rule) }, fault.kind);
    return gesture.do === 'delay' ? { ...gesture, byUs: us } : gesture;
  }
  const atUs = us + (field === 'restartAfterUs' ? trace.t[find(trace, { kind: 'crash' })]! : 0);
  if (fault.kind === 'partition' && 'groups' in fault.cut)
    return select({ node: fault.cut.groups[0]!.at(-1)!, when: { atUs } }, 'reconnect');
  return select({ node: 'node' in fault ? fault.node : '', when: { atUs } }, field === 'atUs' ? fault.kind : 'restart');
}

function rangeOf({ ranges }: FaultPattern): TimeRange {
  return Object.values(ranges!)[0] ?? [0, 0];
}

/** A result changes where a fault passes an event, so the times are those just after each event, and an even grid. */
function timesIn([from, to]: TimeRange, { run: { trace } }: Opened): number[] {
  const afterEvents = [...new Set(trace.t.subarray(0, trace.length))].map((us) => us + 1);
  const grid = Array.from({ length: 7 }, (_, k) => from + Math.round(((to - from) * k) / 6));
  const inRange = afterEvents.filter((us) => from < us && us < to);
  return [...new Set([...grid, ...sampleOf(inRange, 12)])];
}

/** Applies each fault in the editor and in the player, and checks that both have the same verdict. */
async function doByHand(original: Opened, patterns: readonly FaultPattern[], end: 0 | 1): Promise<Trial> {
  const base = { original: whatIfText(original.draft, 'What-if'), writtenKind: sentenceOf(original.run.trace)!.kind };
  let trial: Trial | undefined;
  for (const pattern of patterns) {
    const shown: Opened = trial ?? original;
    const gesture = menuGesture(shown, pattern, rangeOf(pattern)[end]);
    trial = await tryWhatIf(shown, gesture, original);
    const response = runWhatIf({ ...base, scenario: whatIfText(shown.draft, 'What-if'), gesture });
    expect('run' in response && response.run.whatIf!.verdict).toEqual(trial!.bar);
  }
  return trial!;
}

test.for(catalogueSample(HINTED))('the task of %s gets the answer of its button', async (id) => {
  const original = await openBundled(id);
  for (const { gesture, hint } of experimentsOf(id).buttons) {
    const button = (await tryWhatIf(original, gesture))!;
    const task = taskOf(button.draft.scenario.world);
    if (hint === undefined && task === undefined) continue;
    const patterns = task!.faults.filter(({ ranges }) => ranges !== undefined);
    const trials = [await doByHand(original, patterns, 0), await doByHand(original, patterns.toReversed(), 1)];
    const { text, kind, result } = button.bar!;
    for (const { bar, words } of trials) expect.soft(bar, words).toMatchObject({ text, kind, result, isWritten: true });
    expect((await keptWhatIf(original.draft, trials[1]!.draft))!.draft.value.verdict!.text).toBe(text);
  }
});

test.for(catalogueSample(HINTED))('the answer to the task of %s is true over its whole range', async (id) => {
  const original = await openBundled(id);
  for (const { gesture } of experimentsOf(id).buttons) {
    const button = (await tryWhatIf(original, gesture))!;
    const patterns = taskOf(button.draft.scenario.world)?.faults.filter(({ ranges }) => ranges !== undefined);
    if (patterns === undefined) continue;
    const answer = button.bar!.headline;
    const claims = Object.entries(TASK_CLAIMS[id] ?? {}).filter(([phrase]) => answer.includes(phrase));
    expect(claims, `TASK_CLAIMS has no phrase of “${answer}”`).not.toEqual([]);
    for (const us of timesIn(rangeOf(patterns[0]!), original)) {
      let shown = original;
      for (const pattern of patterns) shown = (await tryWhatIf(shown, menuGesture(shown, pattern, us), original))!;
      const falseClaims = claims.filter(([, holds]) => !holds(factsOf(shown.run.trace))).map(([phrase]) => phrase);
      expect.soft([(shown as Trial).bar!.headline, falseClaims], `at ${us} µs`).toEqual([answer, []]);
    }
  }
});

test.for<readonly [string, Gesture]>([
  ['chain-update', { do: 'crash', node: 'head', atUs: 60_000 }],
  ['chain-update', { do: 'crash', node: 'middle', atUs: 60_000, restartUs: 900_000 }],
  ['failover-overload', { do: 'crash', node: 'node-1', atUs: 3_150_000 }],
  ['fan-out-tail-hedged', { do: 'pause', node: 'maps', atUs: 55_000, forUs: 1_100_000 }],
])('in %s, %j is not the task', async ([id, gesture]) => {
  expect((await tryWhatIf(await openBundled(id), gesture))!.bar!.isWritten).toBeUndefined();
});

test('the answer of a task needs a trace that meets its expectations', async () => {
  const original = await openBundled('machines-shared-memory');
  const { draft, run } = (await tryWhatIf(original, { do: 'crash', node: 'machine-1', atUs: 20_000 }))!;
  const scenario = { ...draft.scenario, world: { ...draft.scenario.world, untilUs: 1_000_000 } };
  const baseline = baselineOf({ scenario: original.draft.scenario, trace: original.run.trace, longer: undefined });
  const results = [run, original.run].map(
    ({ trace }) => outcomeOf({ scenario, trace, longer: undefined }, baseline)?.result,
  );
  expect(results).toEqual(['both reads time out', undefined]);
});
