/** The file that “Edit a Copy” writes, compared with the run of its original. */
import { expect, test } from 'vitest';
import { MODELS } from '../../../src/models/registry';
import { sourceOfScenario } from '../../../src/notes/course/template-source';
import { openDraft } from '../../../src/scenario/edit/draft';
import { newScenarioText } from '../../../src/scenario/language/template';
import { parseScenario } from '../../../src/scenario/parse/parse';
import { runScenario, runUnjudged } from '../../../src/scenario/run/run';
import type { Scenario } from '../../../src/scenario/scenario';
import { hashTrace } from '../../../src/trace/hash';
import { checkersOf } from '../../../src/why/checkers';
import { violationsIn } from '../../../src/why/property';
import { bundledFiles, bundledGallery } from '../../bundled';
import { sampleOf } from '../../sampling';

const { scenarios } = bundledGallery();

function copyOf(id: string): { text: string; original: Scenario } {
  const entry = scenarios.find((each) => each.id === id)!;
  const { text, files } = bundledFiles('.scenario.yaml').find(({ path }) => path === entry.path)!;
  const opened = openDraft(text, MODELS, files);
  if (!opened.ok) throw new Error(opened.message);
  return { text: newScenarioText(opened.draft, sourceOfScenario(entry)), original: opened.draft.scenario };
}

/** The title is part of the hash. */
function behaviourOf(scenario: Scenario): unknown {
  const { trace } = runUnjudged({ ...scenario, world: { ...scenario.world, title: '' } });
  const violations = violationsIn({ scenario, trace }).map(({ id, event }) => `${id} at ${event}`);
  const checks = checkersOf(scenario).map(({ id }) => id);
  return { hash: hashTrace(trace), checks: checks.sort(), violations: violations.sort() };
}

test.for(sampleOf(scenarios, 8))(
  'the copy of $id has its events, checks and violations, but none of its statements',
  ({ id }) => {
    const { text, original } = copyOf(id);
    const { scenario, problems } = parseScenario(text, MODELS);
    expect(problems, text).toEqual([]);
    expect(behaviourOf(scenario!)).toEqual(behaviourOf(original));
    expect(text).not.toMatch(
      /^(?:extend|about|verdict|controls|panels):|^ {2}- (?:violated|holds|event|not\w+):|\btext: .*\. /m,
    );
    expect(scenario!.title).not.toBe(original.title);

    const lines = text.split('\n');
    const items = [...scenario!.faultSpans, ...scenario!.workloadSpans];
    const itemLines = new Set(items.map(({ start }) => text.slice(0, start).split('\n').length - 1));
    expect(itemLines.size).toBe(items.length);
    for (const line of itemLines) {
      const shorter = parseScenario(lines.toSpliced(line, 1).join('\n'), MODELS);
      expect(
        shorter.problems.filter(({ severity }) => severity === 'error'),
        lines[line],
      ).toEqual([]);
      expect(runUnjudged(shorter.scenario!).end.error, lines[line]).toBeUndefined();
    }
  },
);

test('a check that only an expectation can request names its property, also if the original violates it', () => {
  const violating = scenarios.find(({ id }) =>
    /notSession/.test(bundledFiles('.scenario.yaml').find(({ path }) => path.endsWith(`/${id}.scenario.yaml`))!.text),
  )!;
  const { scenario } = parseScenario(copyOf(violating.id).text, MODELS);
  expect(scenario!.expect.map(({ kind }) => kind)).toContain('session');
  expect(runScenario(scenario!).expectations.some(({ ok }) => !ok)).toBe(true);
});
