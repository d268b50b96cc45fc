// @module-tag slow
/** The tables of verdicts and remedies, which the build generates. */
import { expect, test } from 'vitest';
import { MODELS } from '../../src/models/registry';
import { isOnPath } from '../../src/notes/course/paths';
import { ruleFor } from '../../src/notes/user/event-rule';
import texts from '../../src/scenario/generated/bundled-texts.json';
import verdicts from '../../src/scenario/generated/bundled-verdicts.json';
import partialRemedies from '../../src/scenario/generated/partial-remedies.json';
import remedyRuns from '../../src/scenario/generated/remedy-runs.json';
import { parseScenario } from '../../src/scenario/parse/parse';
import { runScenario } from '../../src/scenario/run/run';
import causes from '../../src/why/generated/original-causes.json';
import fixes from '../../src/why/generated/remedy-fixes.json';
import { writtenVerdict } from '../../src/why/property';
import { remedyTablesOf } from '../../src/why/tables/remedy-tables';
import { bundledFiles, idOf } from '../bundled';

const BUNDLED = bundledFiles('.scenario.yaml').map(({ path, text, files }) => ({
  id: path.replace(/^media\/scenarios\/|\.scenario\.yaml$/g, ''),
  scenario: parseScenario(text, MODELS, files).scenario!,
  isLesson: isOnPath(idOf(path)),
}));

test('the tables have the known remedies and causes', () => {
  expect(Object.keys(remedyRuns.lease)).not.toEqual([]);
  expect(Object.keys(verdicts.lease)).not.toEqual([]);
  expect(Object.values(partialRemedies['voice-call']).map(({ scenario }) => scenario)).toContain('ch8/frame-lost-udp');
  expect(causes['byzantine-generals: ic2']).toEqual([['lie']]);
  expect(fixes['ch7/isolation-write-skew-locks']).toEqual(['no-write-skew', 'serializable']);
});

test('each bundled verdict is shown, so that the build skips none', () => {
  const hidden = BUNDLED.flatMap(({ id, scenario }) => {
    if (scenario.verdict === undefined) return [];
    const { trace } = runScenario(scenario);
    return writtenVerdict(scenario, trace) ? [] : `${id}: ${trace.lesson?.hiddenVerdictReason?.()}`;
  });
  expect(hidden).toEqual([]);
});

test('the cache and the stubs of the build change no table', () => {
  const results = MODELS.map((model) => {
    const scenarios = BUNDLED.filter(({ scenario }) => scenario.world.model === model);
    return { id: model.id, ...remedyTablesOf(scenarios, ruleFor) };
  });
  expect(remedyRuns).toEqual(Object.fromEntries(results.map((each) => [each.id, each.remedyRuns])));
  expect(verdicts).toEqual(Object.fromEntries(results.map((each) => [each.id, each.verdicts])));
  expect(texts).toEqual(Object.fromEntries(results.map((each) => [each.id, each.texts])));
  expect(partialRemedies).toEqual(Object.fromEntries(results.map((each) => [each.id, each.partialRemedies])));
  expect(causes).toEqual(Object.assign({}, ...results.map((each) => each.causes)));
  expect(fixes).toEqual(Object.assign({}, ...results.map((each) => each.fixes)));
});
