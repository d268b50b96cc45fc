/**
 * Compares the run of every bundled scenario with its reviewed golden transcript. After an intended change, run `npm
 * run golden` and review the diff.
 */
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { formatById } from '../../src/formats/formats';
import { MODELS } from '../../src/models/registry';
import { find } from '../../src/trace/match';
import { parseScenario } from '../../src/scenario/parse/parse';
import { hashOf, runScenario } from '../../src/scenario/run/run';
import type { Outcome } from '../../src/scenario/run/run';
import { bundledFiles, idOf, root } from '../bundled';
import { writeAll } from '../formats/write-all';

const folder = join(root, 'test', 'scenarios', 'golden');
const update = process.env['UPDATE_GOLDEN'] === '1';
const scenarios = bundledFiles('.scenario.yaml');

function transcript(outcome: Outcome): string {
  const verdicts = outcome.expectations.map(({ ok, text }) => `# ${ok ? 'as expected' : 'NOT AS EXPECTED'}: ${text}\n`);
  return [writeAll(formatById('text')!, outcome.trace), ...verdicts, `# hash ${hashOf(outcome)}\n`].join('');
}

describe.each(scenarios.map((file) => [file.path, file] as const))('%s', (_, { path, text, files }) => {
  const { scenario, problems } = parseScenario(text, MODELS, files);
  const file = join(folder, `${idOf(path)}.txt`);
  let outcome: Outcome | undefined;
  const run = (): Outcome => (outcome ??= runScenario(scenario!));

  it('matches its golden transcript', () => {
    expect(
      problems,
      'A bundled scenario must have no errors or warnings. For a new model, run `npm run build` first',
    ).toEqual([]);
    const actual = transcript(run());
    if (update) {
      mkdirSync(folder, { recursive: true });
      writeFileSync(file, actual);
    }
    expect(existsSync(file), `${file} is missing: run \`npm run golden\` and read it`).toBe(true);
    expect(actual, 'The run has changed. If that is intended, run `npm run golden` and review the diff').toBe(
      readFileSync(file, 'utf8').replaceAll('\r\n', '\n'),
    );
  });

  it('meets its expectations', () => {
    const { expectations, end } = run();
    expect(
      expectations.filter(({ ok }) => !ok),
      'Each item of `expect` must hold. Correct the model or the expectation',
    ).toEqual([]);
    expect(end.reason, 'The run must end before it reaches a limit. Shorten `until` or the workload').not.toBe('limit');
  });

  it('pins every note to an event', () => {
    const { trace } = run();
    const unpinned = scenario!.notes.filter(({ at }) => at !== undefined && find(trace, at) < 0);
    expect(
      unpinned.map(({ at }) => at),
      'The `at` of each note must match an event. Compare it with the golden transcript',
    ).toEqual([]);
  });
});

it('every transcript belongs to a scenario', () => {
  const known = new Set(scenarios.map(({ path }) => `${idOf(path)}.txt`));
  const orphans = existsSync(folder) ? readdirSync(folder).filter((name) => !known.has(name)) : [];
  if (update) for (const name of orphans) rmSync(join(folder, name));
  else expect(orphans, 'Run `npm run golden` to delete the transcripts of removed scenarios').toEqual([]);
});
