// @module-tag slow
/** Checks each cell of the summaries against its run. `test/golden/summaries` lists the verdicts for review. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { TableEntry } from '../../src/notes/course/chapter-file/summary-shape';
import { variantOf } from '../../src/notes/course/chapter-file/variants';
import { CHAPTERS } from '../../src/notes/course/chapters';
import { CONTENTS } from '../../src/notes/course/contents';
import { SUMMARIES } from '../../src/notes/course/summaries';
import { runScenario } from '../../src/scenario/run/run';
import { root } from '../bundled';
import { goldenFolder } from '../golden/golden-folder';
import { openBundled, tryWhatIf } from '../why/what-if-trials';

const { expectGolden } = goldenFolder('summaries');
const CHAPTER_IDS = [...CHAPTERS.keys()];
const SEEDS = Array.from({ length: 12 }, (_, k) => k + 1);

function cellsOf(chapter: string) {
  const tables = SUMMARIES.get(chapter)!.sections.flatMap((section) => section.tables);
  return tables.flatMap(({ head, rows }) => [...head, ...rows.flat()]);
}

/** Reads the grids without the compiler. */
function claimsOf(chapter: string) {
  const text = readFileSync(join(root, `media/summaries/${chapter}.yaml`), 'utf8');
  const grids = (parse(text) as { tables: TableEntry[] }).tables.flatMap(({ grid }) => grid ?? []);
  return grids.flatMap(({ designs, rows }) =>
    rows.flatMap((row) => designs.map((design, k) => ({ row, design, isPossible: row.cells[k]!.is === 'possible' }))),
  );
}

test.for(CHAPTER_IDS)('the tables of %s link to each lesson of its path', (chapter) => {
  const linked = cellsOf(chapter).flatMap(({ lesson }) => lesson ?? []);
  expect(new Set(linked)).toEqual(new Set(CONTENTS.get(chapter)!.flatMap(({ names }) => Object.keys(names))));
});

test('“Load shedding” opens a run in which a node rejects work, and the cascade stops', async () => {
  const { lesson, gesture } = SUMMARIES.get('ch8')!.runs.find(({ claim }) => claim.design === 'Load shedding')!;
  const { trace } = (await tryWhatIf(await openBundled(lesson), gesture))!.run;
  expect(trace.labels).toContain('Refused');
  expect(trace.labels).not.toContain('some-node-left');
});

test.for(CHAPTER_IDS)('each cell of %s opens a run with its result and a written verdict', async (chapter) => {
  const claims = claimsOf(chapter);
  const lines: string[] = [];
  for (const { id, lesson, gesture, claim } of SUMMARIES.get(chapter)!.runs) {
    const { result = 'remedy' } = cellsOf(chapter).find(({ run }) => run === id)!;
    const original = await openBundled(lesson);
    const { bar, draft, assumptions } = (await tryWhatIf(original, gesture))!;
    lines.push(`${claim.problem}, ${claim.design}: ${result}\n  [${bar!.kind}] ${bar!.text}\n  “${bar!.result}”\n`);
    expect.soft([bar!.isWritten, bar!.highlight !== undefined, assumptions], id).toEqual([true, true, []]);
    expect.soft(bar!.kind, id).not.toBe(result === 'possible' ? 'remedy' : 'failure');
    expect.soft(bar!.text, id).not.toMatch(/this time|luck/i);
    if (result === 'remedy') continue;
    const { row } = claims.find((each) => each.row.problem === claim.problem && each.design.name === claim.design)!;
    const symptom = variantOf(original.draft, { expect: [row.symptom] }).scenario.expect;
    const { expectations } = runScenario({ ...draft.scenario, expect: symptom });
    expect.soft(expectations[0]!.ok, id).toBe(result === 'possible');
  }
  expectGolden(chapter, lines.join(''));
});

test.for(CHAPTER_IDS)('no “prevented” of %s depends on the seed or on the exact latency', async (chapter) => {
  for (const { row, design } of claimsOf(chapter).filter(({ isPossible }) => !isPossible)) {
    const { draft } = await openBundled(row.lesson);
    const failing = SEEDS.filter((seed) => {
      const network = { latency: { uniform: ['1ms', '25ms'] } };
      const keys = { ...row.change, ...design.change, seed, network, until: '5s', expect: [row.symptom] };
      return runScenario(variantOf(draft, keys).scenario).expectations[0]!.ok !== false;
    });
    expect.soft(failing, `${row.problem}, ${design.name}`).toEqual([]);
  }
});
