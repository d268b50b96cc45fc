// @module-tag slow
/** Compares runs that end at a known idle loop with complete runs. */
import { expect, test } from 'vitest';
import { boundsOf } from '../../src/explore/faults/choices';
import { startExploring } from '../../src/explore/explore';
import { goalsOf } from '../../src/explore/goal';
import { IdleRuns } from '../../src/explore/runs/idle-runs';
import { Random } from '../../src/explore/random';
import { createTrials } from '../../src/explore/runs/try-run';
import type { TrialResult } from '../../src/explore/runs/try-run';
import { withVariation } from '../../src/explore/runs/variation';
import type { Scenario } from '../../src/scenario/scenario';
import { KIND } from '../../src/trace/trace';
import { freshSeeds, scaled } from '../sampling';
import { IMPORTS, scenarioOf } from '../user-code/protocols';
import { generatedPoller, POLLER_RUN_US } from './generated-pollers';
import { drawFault } from './random-faults';

function outcomeOf({ trace, broken }: TrialResult): object {
  const changes = Array.from({ length: trace.length }, (_, i) => i).filter((i) => trace.kind[i] === KIND.state);
  return { rule: broken?.goal.id, changes: changes.map((i) => [trace.t[i], trace.detail(i)]) };
}

function searchResult(scenario: Scenario, endsIdleRuns: true | undefined): object {
  // A systematic search has no first pass, whose shortened runs may miss a failure.
  const bounds = { ...boundsOf(scenario), endsIdleRuns, isSystematic: true as const };
  const job = startExploring(scenario, goalsOf(scenario).goals, bounds);
  job.advance(Infinity);
  return { faults: job.found?.faults, schedules: job.progress.schedules };
}

test.each(freshSeeds(30, 3))('a shortened run of the poller %i has every state change of the complete run', (seed) => {
  const scenario = withVariation(generatedPoller(seed), { untilUs: POLLER_RUN_US });
  const { goals } = goalsOf(scenario);
  const [short, full] = [createTrials(scenario, goals, new IdleRuns([])), createTrials(scenario, goals)];
  const start = full.run([], { untilUs: 2_000_000 }).trace;
  const random = new Random(seed);
  let savedEvents = 0;
  for (let i = 0; i < scaled(300); i++) {
    const faults = [drawFault(scenario, start, random)!];
    const [shortRun, fullRun] = [short.run(faults), full.run(faults)];
    expect(outcomeOf(shortRun), JSON.stringify(faults)).toEqual(outcomeOf(fullRun));
    savedEvents += fullRun.trace.length - shortRun.trace.length;
  }
  expect(savedEvents).toBeGreaterThan(0);
});

test.each([
  ['nothing', 'false', undefined],
  ['a count of polls', 'this.#calls > 1 && polls === 80', [{ kind: 'duplicate' }]],
  ['an age', 'this.#calls > 1 && (await this.clock()) - this.#at > 7000', [{ kind: 'duplicate' }]],
])('the search equals the full search if an idle loop waits for %s, outside its fields', (_, isDue, faults) => {
  const code = `${IMPORTS}
    export class User extends Node {
      async run() { await this.one(Server).ping(); await this.one(Server).call(); }
    }
    export class Server extends Node {
      #calls = 0;
      #at = 0;
      failed = false;
      ping() {}
      async call() { this.#calls++; this.#at = await this.clock(); }
      async run() { for (let polls = 0; ; polls++) { await this.sleep(100); if (${isDue}) this.failed = true; } }
    }
    export const always = { safe: (world) => !world.one(Server).failed };`;
  const scenario = scenarioOf(code, 'until: 10s\nexplore: { faults: 1, only: [delay, duplicate] }');
  const result = searchResult(scenario, true);
  expect(result).toEqual(searchResult(scenario, undefined));
  expect(result).toMatchObject({ faults });
});
