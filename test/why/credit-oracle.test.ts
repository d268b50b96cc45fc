// @module-tag slow
/** Applies each remedy on the paths with random faults. The oracle removes the remedy, and uses no code of src/why. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DesignChoice } from '../../src/kernel/api/model';
import { runScenario } from '../../src/scenario/run/run';
import type { Scenario } from '../../src/scenario/scenario';
import { sentenceOf } from '../../src/trace/lesson';
import { find, matches } from '../../src/trace/match';
import type { EventRule } from '../../src/trace/match';
import { labelOf } from '../../src/trace/trace';
import { gestureOf } from '../../src/why/gesture';
import { changedParams, hasParams } from '../../src/why/parameters';
import { RUN_SEED, scaled } from '../sampling';
import { menuFaults, openBundled, pathScenarios, tryWhatIf } from './what-if-trials';
import type { Opened, Trial } from './what-if-trials';

const TRIALS_PER_REMEDY = scaled(40, 4);
const RECOVERY_US = 60_000_000;

/** By the words of a mechanism: an event without which they are false. */
const REQUIRED_EVENTS: { readonly [words: string]: EventRule } = {
  'The server recognizes the retry': { kind: 'deliver', type: 'Charge', nth: 2 },
  'powers off the old leader': { kind: 'crash' },
  'alerts an operator': { kind: 'send', type: 'Alarm' },
  'The storage rejects a write': { kind: 'send', type: 'Rejected' },
  'replaces the list in one step': { kind: 'crash' },
  'so recovery can': { kind: 'crash' },
  'stores the value on a write quorum': { kind: 'send', type: 'WriteBack' },
};

/** Returns the violated invariants, and `linearizable` if the original expects that violation and this run has it. */
function brokenRules(scenario: Scenario, original: Scenario): string[] {
  const checks = original.expect.filter(({ kind }) => kind === 'notLinearizable');
  const { trace, expectations } = runScenario({ ...scenario, expect: checks });
  const invariants = matches(trace, { kind: 'violation' }).map((event) => labelOf(trace, event));
  return expectations.some(({ ok }) => ok) ? [...invariants, 'linearizable'] : invariants;
}

/** Returns the rules of the original that the run breaks only without its remedy. */
function preventedRules(scenario: Scenario, original: Scenario): string[] {
  const control = { ...scenario, world: { ...scenario.world, params: original.world.params } };
  const [remaining, withoutRemedy] = [brokenRules(scenario, original), brokenRules(control, original)];
  return brokenRules(original, original).filter((id) => withoutRemedy.includes(id) && !remaining.includes(id));
}

function checkCredit(original: Scenario, { draft: { scenario }, run, text, words }: Trial): void {
  const where = `${original.title}, ${words}: ${text}`;
  const prevented = preventedRules(scenario, original);
  // A rule about the end of a run can await a retry, so a longer run decides it.
  const longer = { ...scenario, world: { ...scenario.world, untilUs: scenario.world.untilUs + RECOVERY_US } };
  expect.soft(prevented.length > 0 ? prevented : preventedRules(longer, original), where).not.toEqual([]);
  expect.soft(text, where).not.toContain('does not trigger');
  for (const [claim, rule] of Object.entries(REQUIRED_EVENTS))
    if (text.includes(claim)) expect.soft(find(run.trace, rule), where).not.toBe(-1);
}

/** Yields the remedy alone, and then with random faults. Every second trial has two faults. */
async function* trialsOf(original: Opened, choice: DesignChoice, seed: number): AsyncGenerator<Trial> {
  const params = changedParams(original.draft.scenario.world, choice.params ?? {});
  const remedied = hasParams({ params }) ? await tryWhatIf(original, gestureOf({ params })) : undefined;
  if (remedied === undefined) return;
  yield remedied;
  let previous: Trial | undefined;
  for (const [k, random] of (await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: TRIALS_PER_REMEDY })).entries()) {
    const shown = k % 2 === 0 ? remedied : (previous ?? remedied);
    const faults = await menuFaults(shown);
    const fault = faults[random % faults.length];
    previous = fault && (await tryWhatIf(shown, fault, original));
    if (previous !== undefined) yield previous;
  }
}

test(
  'each “because of” names a remedy without which the same faults break the rule',
  { timeout: 1_800_000 },
  async () => {
    let [credited, denied, seed] = [0, 0, RUN_SEED];
    for (const id of pathScenarios()) {
      const original = await openBundled(id);
      if (sentenceOf(original.run.trace)?.kind !== 'failure') continue;
      const { scenario } = original.draft;
      const broken = brokenRules(scenario, scenario);
      const { designChoices = [] } = scenario.world.model;
      for (const choice of designChoices.filter(({ protects }) => protects.some((each) => broken.includes(each))))
        for await (const trial of trialsOf(original, choice, seed++)) {
          if (trial.text.includes('also absent without')) denied++;
          if (!/(now|gone), because of/.test(trial.text) && !trial.text.includes(choice.effect)) continue;
          credited++;
          checkCredit(scenario, trial);
        }
    }
    expect(credited).toBeGreaterThan(30);
    expect(denied).toBeGreaterThan(3);
  },
);
