// @module-tag slow
/** The generated lists of bundled remedies. `npm run golden` rewrites them. */
import { expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import type { DesignChoice } from '../../src/kernel/api/model';
import type { WorldSpec } from '../../src/kernel/api/spec';
import { MODELS } from '../../src/models/registry';
import { isOnPath } from '../../src/notes/course/paths';
import { ruleFor } from '../../src/notes/user/event-rule';
import { bundledRemedyOf, remedyKey } from '../../src/scenario/bundled-remedy';
import type { BundledRemedy, RemedyName } from '../../src/scenario/bundled-remedy';
import { violatedIn as violationKey } from '../../src/scenario/bundled-verdict';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import { setupHash } from '../../src/scenario/same-outcome';
import type { Scenario } from '../../src/scenario/scenario';
import { sentenceOf } from '../../src/trace/lesson';
import { find } from '../../src/trace/match';
import { createLab } from '../../src/why/experiment';
import { causesKey, neededKinds } from '../../src/why/original-causes';
import { changedParams, hasParams, isChosen, oppositeParams, withParams } from '../../src/why/parameters';
import { violationEvents, violationsIn } from '../../src/why/property';
import { bundledFiles } from '../bundled';
import { expectGenerated } from '../generated';

/** By `chapter/id`. */
const BUNDLED = new Map(
  bundledFiles('.scenario.yaml').map(({ path, text, files }) => [
    path.replace(/^media\/scenarios\/|\.scenario\.yaml$/g, ''),
    parseScenario(text, MODELS, files).scenario!,
  ]),
);
const FAILURES = [...BUNDLED.values()].filter(({ verdict }) => verdict?.isFailure === true);

function violatedIn(scenario: Scenario, world: WorldSpec = scenario.world): string[] {
  const { trace } = runScenario({ ...scenario, world, expect: [] });
  return violationsIn({ scenario: { ...scenario, world }, trace }).map(({ id }) => id);
}

const asJson = (value: object): string => `${JSON.stringify(value, null, 2)}\n`;

test('the list of remedy runs is current', { timeout: 120_000 }, () => {
  const remedied = FAILURES.flatMap(({ world }) =>
    (world.model.designChoices ?? [])
      .map(({ params = {} }) => changedParams(world, params))
      .filter((params) => hasParams({ params }))
      .map((params) => ({ key: remedyKey(withParams(world, params)), untilUs: world.untilUs })),
  );
  const runs: { [model: string]: { [key: string]: BundledRemedy } } = {};
  for (const [id, scenario] of BUNDLED) {
    const { world, verdict, title } = scenario;
    const key = remedyKey(world);
    const endsUs = remedied.filter((each) => each.key === key).map(({ untilUs }) => untilUs);
    if (endsUs.length === 0 || verdict?.at === undefined || verdict.isFailure) continue;
    if (violatedIn(scenario).length > 0) continue;
    const { trace } = runScenario(scenario);
    const remedy = { scenario: id, title, atUs: trace.t[find(trace, verdict.at)]! };
    const longer = { ...scenario, expect: [], world: { ...world, untilUs: Math.max(world.untilUs, ...endsUs) } };
    const longerTrace = runScenario(longer).trace;
    const [violation] = violationEvents(longerTrace);
    const limit = violation !== undefined && { violatedAtUs: longerTrace.t[violation]! };
    (runs[world.model.id] ??= {})[key] ??= { ...remedy, ...limit };
  }
  expect(Object.keys(runs)).toContain('lease');
  expectGenerated('src/scenario/remedy-runs.json', () => asJson(runs));
});

test('the list of the verdicts that a what-if can borrow is current', { timeout: 120_000 }, () => {
  // A what-if changes neither the model nor the nodes.
  const familyOf = ({ world }: Scenario): string => JSON.stringify([world.model.id, world.nodes]);
  const families = [...BUNDLED.values()].map(familyOf);
  const rankOf = (id: string): number => (isOnPath(id.split('/')[1]!) ? 0 : 1);
  const verdicts: { [model: string]: { [key: string]: object } } = {};
  for (const [id, scenario] of [...BUNDLED].sort(([a], [b]) => rankOf(a) - rankOf(b))) {
    const { world, verdict, panels } = scenario;
    // A drag passes the scenario's own position.
    const isReachable =
      scenario.controls !== undefined || families.filter((each) => each === familyOf(scenario)).length > 1;
    // A what-if also looks up its lesson, for the work that the verdict marks.
    const isNeeded = isReachable || rankOf(id) === 0;
    // The verdict of a figure of several runs is not about one of them.
    if (verdict === undefined || !isNeeded || (panels?.is === 'runs' && !bundledRemedyOf(world))) continue;
    const { trace } = runScenario(scenario);
    expect(
      sentenceOf(trace),
      `The verdict of ${id} is not shown: ${trace.lesson?.hiddenVerdictReason?.()}`,
    ).toBeDefined();
    const { text, kind, result, event } = sentenceOf(trace)!;
    const { at = ruleFor(trace, event), highlight } = verdict;
    const violated = violationKey(trace) || undefined;
    (verdicts[world.model.id] ??= {})[remedyKey(world)] ??= {
      text,
      kind,
      result,
      at,
      atUs: trace.t[event],
      highlight,
      violated,
    };
  }
  expect(Object.keys(verdicts)).toContain('lease');
  const compact = (key: string, value: unknown): unknown =>
    key === 'span' || (['events', 'votes', 'values', 'figure'].includes(key) && String(value) === '')
      ? undefined
      : value;
  expectGenerated('src/scenario/bundled-verdicts.json', () => `${JSON.stringify(verdicts, compact, 2)}\n`);
});

test('the list of partial remedy runs is current', { timeout: 120_000 }, () => {
  const bySetup = new Map([...BUNDLED].map(([id, scenario]) => [setupHash(scenario.world), { id, scenario }]));
  const runs: { [model: string]: { [hash: string]: RemedyName } } = {};
  for (const failure of FAILURES) {
    const { world } = failure;
    for (const { params = {}, protects } of world.model.designChoices ?? []) {
      const hash = setupHash(withParams(world, changedParams(world, params)));
      const remedy = bySetup.get(hash);
      if (remedy === undefined || remedy.scenario === failure) continue;
      const remaining = violatedIn(remedy.scenario);
      const isFixed = (id: string): boolean => protects.includes(id) && !remaining.includes(id);
      if (remaining.length > 0 && violatedIn(failure).some(isFixed))
        (runs[world.model.id] ??= {})[hash] = { scenario: remedy.id, title: remedy.scenario.title };
    }
  }
  expect(Object.values(runs['voice-call']!).map(({ scenario }) => scenario)).toContain('ch8/frame-lost-udp');
  expectGenerated('src/scenario/partial-remedies.json', () => asJson(runs));
});

test('the list of the causes of the bundled failures is current', { timeout: 300_000 }, () => {
  const causes: { [key: string]: string[][] } = {};
  for (const scenario of BUNDLED.values()) {
    const lab = createLab(scenario, runScenario({ ...scenario, expect: [] }).trace);
    for (const violation of violationsIn(lab)) {
      const kinds = runToEnd(neededKinds(lab, violation));
      const known = (causes[causesKey(lab, violation)] ??= []);
      if (known.every((each) => each.join() !== kinds.join())) known.push(kinds);
    }
  }
  expect(causes['byzantine-generals: ic2']).toEqual([['lie']]);
  expectGenerated('src/why/original-causes.json', () => asJson(causes));
});

/** Returns the world without the choice: with its opposite, and with the values of each bundled failure. */
function undone(world: WorldSpec, choice: DesignChoice): WorldSpec[] {
  const others = FAILURES.filter((each) => each.world.model === world.model && !isChosen(each.world, choice));
  const values = others.map((each) =>
    Object.fromEntries(
      Object.keys(changedParams(each.world, choice.params!)).map((name) => [name, each.world.params[name]!]),
    ),
  );
  const distinct = new Map([oppositeParams(world, choice), ...values].map((each) => [JSON.stringify(each), each]));
  return [...distinct.values()].map((params) => withParams(world, params));
}

test('the list of the failures that each remedy scenario fixes is current', { timeout: 300_000 }, () => {
  const fixes = new Map<string, Set<string>>();
  for (const model of MODELS)
    for (const choice of model.designChoices ?? []) {
      const scenario = BUNDLED.get(choice.scenario ?? '');
      if (scenario?.world.model !== model || choice.params === undefined) continue;
      const remaining = violatedIn(scenario);
      const without = undone(scenario.world, choice).flatMap((world) => violatedIn(scenario, world));
      for (const id of choice.protects.filter((each) => without.includes(each) && !remaining.includes(each)))
        fixes.set(choice.scenario!, (fixes.get(choice.scenario!) ?? new Set<string>()).add(id));
    }
  expect([...fixes.get('ch7/isolation-write-skew-locks')!]).toEqual(['no-write-skew', 'serializable']);
  const sorted = [...fixes].sort(([a], [b]) => (a < b ? -1 : 1)).map(([id, properties]) => [id, [...properties]]);
  expectGenerated('src/why/remedy-fixes.json', () => asJson(Object.fromEntries(sorted)));
});
