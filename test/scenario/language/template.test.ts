// @module-tag slow
/** Tests the features generated from model metadata: scenario templates, model pages and quick fixes. */
import { describe, expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { BASIC_SCENARIOS, findTemplateSource } from '../../../src/notes/course/template-source';
import { openDraft } from '../../../src/scenario/edit/draft';
import { analyzeText } from '../../../src/scenario/language/draft';
import { fixesFor } from '../../../src/scenario/language/fixes';
import { expectationOffsets, outcomeTitle } from '../../../src/scenario/language/lenses';
import { findOnModelPage, modelPage } from '../../../src/scenario/language/model-page';
import type { SymbolKind } from '../../../src/scenario/language/occurrences';
import { newScenarioText } from '../../../src/scenario/language/template';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { outcomeKey } from '../../../src/scenario/run/outcome-key';
import { runScenario } from '../../../src/scenario/run/run';
import type { Outcome } from '../../../src/scenario/run/run';
import { unmatchedProblems } from '../../../src/scenario/run/unmatched';
import type { Scenario } from '../../../src/scenario/scenario';
import { matches } from '../../../src/trace/match';
import { labelOf } from '../../../src/trace/trace';
import { outlineOf as headingsOf } from '../../../src/notes/markdown/headings';
import { bundledFiles, bundledGallery } from '../../bundled';
import { quarterOf } from '../../sampling';

const gallery = bundledGallery();

function templateOf(id: string): { text: string; original: Scenario } {
  const source = findTemplateSource(gallery, id)!;
  const { scenario } = source;
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => path === scenario.path)!;
  const opened = openDraft(text, MODELS, files);
  if (!opened.ok) throw new Error(opened.message);
  return { text: newScenarioText(opened.draft, source), original: opened.draft.scenario };
}

/** Runs a text that must have no error and no warning. */
function runOf(text: string): Outcome & { scenario: Scenario } {
  const { scenario, problems } = parseScenario(text, MODELS);
  expect(problems, text).toEqual([]);
  const outcome = runScenario(scenario!);
  expect(unmatchedProblems(text, scenario!, outcome.trace).filter(({ severity }) => severity !== 'hint')).toEqual([]);
  return { ...outcome, scenario: scenario! };
}

function behaviourOf({ trace }: Outcome): unknown {
  return [outcomeKey(trace), matches(trace, { kind: 'send' }).map((event) => labelOf(trace, event))];
}

describe('a new scenario', () => {
  test('has a source for each model, which is its basic scenario if it has one', () => {
    const sources = MODELS.map(({ id }) => findTemplateSource(gallery, id)!.scenario);
    expect(sources.map(({ model }) => model)).toEqual(MODELS.map(({ id }) => id));
    expect(sources.map(({ id }) => id)).toEqual(expect.arrayContaining([...BASIC_SCENARIOS]));
  });

  test.each(quarterOf(MODELS))(
    'for $id has a bundled setup, no active fault or statement, and suggestions that work',
    ({ id }) => {
      const { text, original } = templateOf(id);
      const run = runOf(text);
      const { world, about, verdict, expect: expectations, notes } = run.scenario;
      expect({ ...world, title: '' }).toEqual({ ...original.world, title: '', faults: [] });
      expect([about, verdict, notes]).toEqual([undefined, undefined, []]);
      // A session guarantee or an isolation level is checked only if an expectation names it.
      expect(expectations.filter(({ kind }) => kind !== 'session' && kind !== 'isolation')).toEqual([]);
      expect(text.split('\n').length).toBeLessThan(50);

      const [ownFaults = ''] = /# Or uncomment.*\n(?: {2}# - .*\n)+/.exec(text) ?? [];
      const restored = runOf(text.replace(ownFaults, () => ownFaults.replaceAll('# - ', '- ')));
      expect(restored.scenario.world.faults).toEqual(original.world.faults);

      const parts = text.replace(ownFaults, '\n').split('\nexpect:');
      const [faults = [], checks = []] = parts.map((part) => part.match(/# - .*/g) ?? []);
      const enabled = (line: string): Outcome => runOf(text.replace(line, line.slice(2)));
      expect(faults.length + original.world.faults.length).toBeGreaterThan(0);
      for (const line of faults) expect(behaviourOf(enabled(line)), line).not.toEqual(behaviourOf(run));
      const isAdded = ({ text: check }: { text: string }): boolean =>
        run.expectations.every((own) => own.text !== check);
      for (const line of checks) expect(enabled(line).expectations.filter(isAdded), line).toMatchObject([{ ok: true }]);
    },
  );

  test('from a variant has its merged setup and its chapter note', () => {
    const { scenario } = runOf(templateOf('reply-lost-with-key').text);
    expect(scenario.world).toMatchObject({ params: { idempotencyKey: true }, faults: [{ kind: 'lose' }] });
    expect(scenario.notes.map(({ see, text }) => [see, text])).toEqual([[expect.stringMatching(/^ch8/), undefined]]);
  });

  test('suggests a crash whose restart is part of the run', () => {
    const { trace } = runOf(templateOf('raft').text.replace('# - crash:', '- crash:'));
    expect(matches(trace, { kind: 'restart' })).toHaveLength(1);
  });

  test('suggests a clock jump only to a protocol that reads the time of day', () => {
    expect(['ntp', 'lease'].map((id) => templateOf(id).text.includes('# - clock:'))).toEqual([true, false]);
  });
});

describe('model page', () => {
  test.each(MODELS)('for $id lists its roles, messages, parameters, invariants and scenarios', (model) => {
    const page = modelPage(model, [
      { id: 'one', title: 'A | B', model: model.id },
      { id: 'two', title: 'C', model: 'other' },
    ]);
    const titles = headingsOf(page).headings.map(({ title }) => title);
    expect(titles.slice(1, 3)).toContain('Roles');
    expect(titles.at(-1)).toBe('Scenarios');
    for (const name of [
      ...Object.keys(model.params),
      ...Object.keys(model.roles),
      ...Object.keys(model.messages),
      ...model.invariants.map(({ id }) => id),
    ])
      expect(page).toContain(`| \`${name}\` |`);
    expect(page).toContain('| `one` | A \\| B |');
    expect(page).not.toContain('`two`');
  });

  test.each(MODELS)('for $id provides the location of each name', (model) => {
    const lines = modelPage(model, []).split('\n');
    const textAt = (thing: SymbolKind, name: string): string | undefined => {
      const found = findOnModelPage(model, { thing, name });
      return found && lines[found.line]!.slice(found.start, found.end);
    };
    for (const name of Object.keys(model.roles)) expect(textAt('role', name)).toBe(name);
    for (const name of Object.keys(model.messages)) expect(textAt('message', name)).toBe(name);
    for (const { id } of model.invariants) expect(textAt('invariant', id)).toBe(id);
    expect(textAt('model', model.id)).toBe(model.title);
    expect([
      textAt('message', 'Nothing'),
      textAt('invariant', Object.keys(model.messages)[0]!),
      textAt('row', 'U1'),
    ]).toEqual([undefined, undefined, undefined]);
  });
});

describe('quick fixes', () => {
  function fixed(text: string): Record<string, string> {
    const { problems } = parseScenario(text, MODELS);
    const document = analyzeText(text, MODELS);
    const fixes = problems.flatMap((problem) => fixesFor(problem, document));
    return Object.fromEntries(
      fixes.map(({ title, edit }) => [title, text.slice(0, edit.span.start) + edit.text + text.slice(edit.span.end)]),
    );
  }
  const errors = (text: string): string[] =>
    parseScenario(text, MODELS)
      .problems.filter(({ severity }) => severity === 'error')
      .map(({ message }) => message);
  const HEAD = 'faultline: 1\ntitle: T\nmodel: request-reply\n';

  test('add a missing unit', () => {
    const found = fixed(`${HEAD}params: { timeout: 100 }\n`);
    expect(Object.keys(found)).toEqual(['Add the unit: “100us”', 'Add the unit: “100s”']);
    for (const text of Object.values(found)) expect(errors(text)).toEqual([]);
  });

  test.each([
    ['nodes: { client: [alice], server: [shop] }\n'],
    ['nodes:\n  client: [alice]\n'],
    ['nodes:\n  client:\n    - alice\n  server: [shop]\n'],
    ['nodes: { server: [shop] }\n'],
    ['nodes: { client: 1 }\n'],
    ['nodes: {}\n'],
    ['nodes: { client: [ alice ] }\n'],
    [''],
  ])('create a missing node when the nodes section is %j', (nodes) => {
    const found = fixed(`${HEAD}${nodes}faults:\n  - crash: { node: bert, at: 1s }\n`);
    expect(Object.keys(found)).toContain('Create the node “bert” (client)');
    for (const [title, text] of Object.entries(found)) expect(errors(text), `${title}\n${text}`).toEqual([]);
  });

  test('create a node only in a role that supports the operation', () => {
    const found = fixed(`${HEAD}workload:\n  - { at: 0s, client: zoe, op: charge }\n`);
    expect(Object.keys(found)).toEqual(['Create the node “zoe” (client)']);
  });
});

describe('the results of expectations', () => {
  test('appear at each expectation, with the detail of its check', () => {
    const text = 'model: x\nexpect:\n  - holds: a\n  - violated: b\n';
    expect(expectationOffsets(analyzeText(text, [])).map((at) => text.slice(at, at + 5))).toEqual(['holds', 'viola']);
    expect(outcomeTitle({ ok: true, text: 'holds: a' })).toBe('✓ as expected');
    expect(outcomeTitle({ ok: false, text: 'linearizable: lock (no)' })).toBe('✗ not as expected: no');
  });
});
