// @module-tag slow
/** The stored results of a lesson are used where they apply, and never change a page or a handout. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { runToEnd } from '../../src/base/job';
import { buildDeck } from '../../src/player/build-deck';
import type { Environment } from '../../src/workspace/environment';
import { handoutOf } from '../../src/player/html/handout';
import { computeLessonResults, prebuiltLessons } from '../../src/player/prebuilt-lessons';
import type { LessonResults } from '../../src/player/results/lesson-results';
import { inView } from '../../src/player/view-choices';
import { bundledGallery, root } from '../bundled';
import { memoryEnvironment } from './environment';

const PATH = 'media/scenarios/ch8/reply-lost.scenario.yaml';
const LINK = '[Run](faultline:/scenarios/ch8/reply-lost.scenario.yaml)';
const FILES = {
  'link.md': `# Notes\n\n${LINK}`,
  'added.md': '# Chapter 8\n\nAfter a **lost reply**, the client waits for work that is done.',
  'part.md': '# Notes\n\n```faultline\nscenario: reply-lost\nfrom: 2\nto: 4\n```',
};

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
let stored: LessonResults;

beforeAll(async () => {
  stored = await computeLessonResults(PATH, bundledGallery(), read, {});
});

/** Without `results`, the export computes everything, and its handout uses no cache. */
async function exported(file: string, results?: LessonResults, changes: Partial<Environment> = {}, view?: 'sequence') {
  const environment: Environment = {
    ...memoryEnvironment(FILES),
    studyPathOf: async (address) => address,
    ...(results && { readBuilt: async () => JSON.stringify(results) }),
    ...changes,
  };
  const { deck, errors, warnings, pictures } = inView(await buildDeck({ files: [file] }, environment), view);
  expect(errors).toEqual([]);
  return { deck: JSON.stringify(deck), warnings, handout: runToEnd(handoutOf(deck, results && pictures)) };
}

test.each([PATH, ...Object.keys(FILES)])('the export of %s is the same with the stored results', async (file) => {
  expect(await exported(file, stored)).toEqual(await exported(file));
});

test('the build covers each page of a chapter, including its former pages', { tags: 'slow' }, async () => {
  const { deck } = await buildDeck({ chapter: 'ch6' }, memoryEnvironment(), false);
  const pages = [...deck.pages, ...deck.formerPages!.map(({ page }) => page)].filter(({ run }) => run !== undefined);
  expect(pages.length).toBeGreaterThan(deck.formerPages!.length);
  expect(prebuiltLessons(bundledGallery()).map(({ id }) => id)).toEqual(
    expect.arrayContaining(pages.map(({ id }) => id)),
  );
});

test('the sequence view does not get the stored space-time diagram', async () => {
  expect(await exported(PATH, stored, {}, 'sequence')).toEqual(await exported(PATH, undefined, {}, 'sequence'));
});

test('a lesson with a further note gets its own picture', async () => {
  const loadRun: Environment['loadRun'] = async (path) => {
    const run = await memoryEnvironment().loadRun(path);
    return { ...run, notes: [...run.notes, { ...run.notes[0]!, event: run.notes[0]!.event + 1 }] };
  };
  const expected = await exported(PATH, undefined, { loadRun });
  expect(expected.handout).not.toBe((await exported(PATH)).handout);
  expect(await exported(PATH, stored, { loadRun })).toEqual(expected);
});

test('another run at the address of the lesson gets none of its results', async () => {
  const loadRun: Environment['loadRun'] = async (path) => {
    const changed = memoryEnvironment({ 'a.scenario.yaml': read(PATH).replace('amount: 10', 'amount: 25') });
    return path === PATH ? changed.loadRun('a.scenario.yaml') : changed.loadRun(path);
  };
  const expected = await exported(PATH, undefined, { loadRun });
  expect(expected.handout).not.toBe((await exported(PATH)).handout);
  expect(await exported(PATH, stored, { loadRun })).toEqual(expected);
});

test.each([PATH, 'link.md', 'added.md'])('the export of %s draws no picture of the lesson again', async (file) => {
  const marked = JSON.parse(JSON.stringify(stored).replaceAll('<svg class=', '<svg data-stored class='));
  const { handout } = await exported(file, marked);
  const section = handout.split('<section').find((each) => each.includes('data-stored'));
  expect(section).toContain('<svg data-stored class="p-picture"');
  expect(section).not.toContain('<svg class="p-picture');
});
