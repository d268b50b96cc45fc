// @module-tag slow
/**
 * The track of each bundled control, the distinct sentences along it, and a fresh run of each of its positions.
 * A lesson's file also lists its written outcomes and its experiments.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseDocument } from 'yaml';
import { movedText, rangeText, rangesOf, resultText } from '../../src/base/control';
import type { Control, PositionResult } from '../../src/base/control';
import { counterexampleText } from '../../src/explore/counterexample/counterexample';
import { shrink } from '../../src/explore/search';
import { outcomeOfRun } from '../../src/host/scenario/run/outcomes';
import { runLive } from '../../src/host/scenario/run/scenario-run';
import { createControlRuns } from '../../src/host/scenario/what-if/control-runs';
import { NEVER } from '../../src/host/slices';
import { MODELS } from '../../src/models/registry';
import { isOnPath, pathOf } from '../../src/notes/course/paths';
import { runTrack } from '../../src/player/run/control-track';
import { runWhatIf } from '../../src/player/run/what-if';
import { openDraft } from '../../src/scenario/edit/draft';
import type { Draft } from '../../src/scenario/edit/draft';
import { whatIfText } from '../../src/scenario/edit/what-if';
import type { Files } from '../../src/scenario/parse/extend';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import type { Scenario } from '../../src/scenario/scenario';
import { STARTERS } from '../../src/scenario/starters';
import type { ResultBar } from '../../src/trace/compare/stated-outcome';
import { recoveryAt } from '../../src/trace/lesson';
import { matches } from '../../src/trace/match';
import { kindOfFlags } from '../../src/trace/sentence';
import { bundledFiles, bundledGallery, idOf, root } from '../bundled';
import { CONTROLLED } from '../controlled-scenarios';
import { searchSingleFaults } from '../explore/random-faults';
import { filesOf } from '../user-code/protocols';
import { goldenFolder } from './golden-folder';
import { checkExperiments, checkOutcomes, hasExperiments } from './written-outcomes';
import type { Base, JudgedRun } from './written-outcomes';

const { expectGolden, expectNoOtherFiles } = goldenFolder('controls');
const SIGNS: Partial<Record<PositionResult, string>> = {
  violation: 'X',
  'violation harm': 'x',
  price: 'C',
  'price harm': 'c',
  unprotected: '.',
  'unprotected harm': ',',
  protected: 'P',
  'protected harm': 'p',
  inconclusive: '?',
  invalid: '-',
};

/** What the events of a run show. test/why/track-rules.test.ts checks the protection. */
interface Facts {
  readonly scenario: Scenario;
  readonly isViolated: boolean;
  readonly hasFailure: boolean;
  /** Whether an operation gets no definite result, which is never an intended refusal. */
  readonly hasOpenOperation: boolean;
}

test('each path has controls', () => {
  const ids = CONTROLLED.map(({ id }) => id);
  const chapters = new Set(bundledGallery().scenarios.map(({ chapter }) => chapter));
  const paths = [...chapters].map((chapter) => pathOf(bundledGallery(), chapter).filter(({ id }) => ids.includes(id)));
  expect(paths).not.toContainEqual([]);
  expect(new Set(paths.flat()).size).toBeGreaterThanOrEqual(35);
});

const CHANGEABLE = bundledFiles('.scenario.yaml')
  .map((file) => ({ ...file, id: idOf(file.path) }))
  .filter(({ id }) => hasExperiments(id) || CONTROLLED.some((each) => each.id === id));

for (const { id, path, text, files } of CHANGEABLE)
  test(`controls of ${path}`, () => {
    const { draft } = openDraft(text, MODELS, files) as { draft: Draft };
    const { verdict, controls = [] } = draft.scenario;
    const base = { scenario: whatIfText(draft, 'What-if'), writtenKind: verdict && kindOfFlags(verdict) };
    const runs = new Map<string, JudgedRun>();
    const tracks = controls.map((_, index) => checkControl(base, controls, index, runs));
    const outcomes = isOnPath(id) && controls.length > 0 ? checkOutcomes(base, controls, runs) : '';
    expectGolden(id, [...tracks, outcomes, checkExperiments(id, base)].filter(Boolean).join('\n'));
  });

test.for(STARTERS)('switches of the starter $id', async ({ id }) => {
  const read = (name: string): string => readFileSync(join(root, 'media/starters', name), 'utf8');
  const files = filesOf({ [`${id}.ts`]: read(`${id}.ts`) });
  const { draft } = openDraft(read(`${id}.scenario.yaml`), MODELS, files) as { draft: Draft };
  expectGolden(`starter-${id}`, await checkSwitches(await failingDraft(draft), draft.scenario.controls!));
});

test('controls have no other golden files', () =>
  expectNoOtherFiles([...CHANGEABLE.map(({ id }) => id), ...STARTERS.map(({ id }) => `starter-${id}`)]));

/** A starter opens on the smallest failing run of its search, and its switches change that run. */
async function failingDraft(draft: Draft): Promise<Draft> {
  const driver = { nowMs: () => 0, sleep: () => Promise.resolve(), isStopped: () => false, onProgress: () => {} };
  const found = searchSingleFaults(draft.scenario).found!;
  const shrunk = await shrink(draft.scenario, found, driver);
  const text = counterexampleText({ ...draft, files: draft.files!, withoutFaults: false }, shrunk, found.goal!)!;
  return (openDraft(text, MODELS, draft.files) as { draft: Draft }).draft;
}

/** Returns the golden text of each combination of the switches. It uses the editor's runs, because the player runs no code. */
async function checkSwitches(draft: Draft, controls: readonly Control[]): Promise<string> {
  const { scenario, files } = draft;
  const finished = await runLive(
    scenario,
    { readOnly: false, bundled: false },
    NEVER,
    (run) => (run.scenario = scenario),
  );
  const original = finished!.run;
  const runs = createControlRuns({ draft, controls, steps: [], original }, NEVER);
  const lines = [`${scenario.world.model.title}\n`];
  for (let bits = 0; bits < 2 ** controls.length; bits++) {
    const positions = controls.map((_, k) => (bits >> k) & 1);
    const run = (await runs.preview(positions))!;
    const document = parseDocument(draft.text);
    for (const [k, { path }] of controls.entries()) document.setIn(path, positions[k] === 1);
    document.set('until', `${run.scenario!.world.untilUs}us`);
    const { isViolated, hasFailure } = factsOf(String(document), files);
    // User code has no known remedy.
    const result = `${isViolated ? 'violation' : 'unprotected'}${hasFailure ? ' harm' : ''}` as const;
    for (const [k, position] of positions.entries()) expect((await runs.track(k, positions))![position]).toBe(result);
    const { text } = (await outcomeOfRun(run, bits === 0 ? undefined : original, NEVER))!;
    lines.push(`  ${movedText(controls, positions) || 'The failing run'}: [${resultText(result)}] ${text}\n`);
  }
  return lines.join('');
}

/**
 * Returns the golden text of one control, and adds its what-ifs to `runs`. Adjacent sentences that differ only in their
 * times count as one.
 */
function checkControl(base: Base, controls: readonly Control[], index: number, runs: Map<string, JudgedRun>): string {
  const { scenario, writtenKind } = base;
  const [control, own] = [controls[index]!, controls.map((each) => each.own)];
  const track = runTrack({ ...base, controls, positions: own, control: index });
  const sentences = track.map((result, position) => {
    const response = runWhatIf({
      ...base,
      gesture: { do: 'set-controls', controls, positions: own.with(index, position) },
    });
    const whatIf = 'run' in response ? response.run.whatIf : undefined;
    const until: unknown = parseDocument(whatIf?.scenario ?? scenario).get('until');
    const where = `${control.label} ${control.texts[position]}`;
    const facts = freshFacts(scenario, control, position, until);
    if (whatIf !== undefined)
      runs.set(own.with(index, position).join(), { scenario: facts.scenario, bar: whatIf.verdict as ResultBar });
    expect(possibleResults(facts, writtenKind === 'neutral'), where).toContain(result);
    if (whatIf !== undefined) expect(whatIf.verdict!.kind === 'failure', where).toBe(result.startsWith('violation'));
    if (whatIf?.verdict!.kind === 'remedy') expect(result, where).toMatch(/^protected/);
    const words = position === control.own ? ['The scenario’s own run.'] : [whatIf!.verdict!.text, ...whatIf!.caveats!];
    return `[${resultText(result)}] ${words.join(' ')}`;
  });
  const ranges = rangesOf(sentences.map((each) => each.replace(/[\d.]+\sm?s\b/g, '')));
  const lines = ranges.map(({ from, to }) => `  ${rangeText(control, from, to)}: ${sentences[from]}\n`);
  return `${control.label}: ${track.map((result) => SIGNS[result]).join('')}\n${lines.join('')}`;
}

/** The oracle writes the displayed value with the YAML library, and reads the events of the run. */
function freshFacts(text: string, control: Control, position: number, until: unknown): Facts {
  const document = parseDocument(text);
  const value = control.values[position];
  // A switch displays no unit, so the scenario's own text tells whether its value is a time.
  const isTimeSwitch = control.isSwitch && /\dm?s$/.test(String(document.getIn(control.path)));
  const shown = isTimeSwitch ? `${Number(value) / 1_000} ms` : control.texts[position]!;
  document.setIn(control.path, /\sm?s$/.test(shown) ? shown.replace(/\s/, '') : value);
  document.set('until', until);
  return factsOf(String(document));
}

function factsOf(text: string, files?: Files): Facts {
  const scenario = parseScenario(text, MODELS, files).scenario!;
  const { trace, expectations } = runScenario(scenario);
  const failsCheck = scenario.expect.some(
    ({ kind }, k) => /linearizable|session|isolation/i.test(kind) && expectations[k]!.ok === kind.startsWith('not'),
  );
  const returns = (status: 'ok' | 'fail'): number => matches(trace, { kind: 'return', status }).length;
  const invocations = matches(trace, { kind: 'invoke' }).length;
  return {
    scenario,
    isViolated: failsCheck || matches(trace, { kind: 'violation' }).some((event) => !recoveryAt(trace, event)),
    hasFailure: returns('ok') < invocations,
    hasOpenOperation: returns('ok') + returns('fail') < invocations,
  };
}

function possibleResults({ isViolated, hasFailure, hasOpenOperation }: Facts, isTradeOff: boolean): string[] {
  if (isTradeOff) return [hasFailure ? 'price harm' : isViolated ? 'price' : 'unprotected'];
  const grades = isViolated ? ['violation'] : ['unprotected', 'protected'];
  if (!hasFailure) return grades;
  const withHarm = grades.map((grade) => `${grade} harm`);
  return hasOpenOperation ? withHarm : [...withHarm, isViolated ? 'violation' : 'protected'];
}
