import { expect, test } from 'vitest';
import { CHAPTERS } from '../../src/notes/chapters';
import { inBookOrder, nextScenario, pathOf } from '../../src/notes/paths';
import { puzzleOfScenario } from '../../src/puzzles/catalogue';
import { sectionsAbout } from '../../src/notes/shown';
import { bundledGallery } from '../bundled';
import { expectGoldenList } from '../golden/golden-list';

const gallery = bundledGallery();
const chapters = [...CHAPTERS.keys()];

test.each([...CHAPTERS.keys()])('the path of %s has 8 to 13 scenarios of that chapter or earlier ones', (chapter) => {
  const path = pathOf(gallery, chapter);
  expect(path.length, 'A path needs at least 8 scenarios. Add one in src/notes/paths.ts').toBeGreaterThanOrEqual(8);
  expect(path.length, 'A path has at most 13 scenarios. Remove one in src/notes/paths.ts').toBeLessThanOrEqual(13);
  expect(
    path.filter((scenario) => chapters.indexOf(scenario.chapter) > chapters.indexOf(chapter)),
    'A path in src/notes/paths.ts must list no scenario of a later chapter',
  ).toEqual([]);
});

test('the golden list has the paths with more than 12 scenarios', () => {
  const ids = [...CHAPTERS.keys()];
  const lengths = ids.map((chapter) => [chapter, pathOf(gallery, chapter).length] as const);
  expectGoldenList(
    'paths/length',
    { ids, measuredIds: ids, offenders: new Map(lengths.filter(([, length]) => length > 12)) },
    'A path should have at most 12 scenarios. Remove one in src/notes/paths.ts.',
  );
});

test.each([
  ['reply-lost', 'reply-lost-with-key'],
  ['split-brain', 'split-brain-fenced'],
  ['quorum-overlaps', 'machines-shared-nothing'],
  ['generals-four-lieutenant-lies', 'later-reader-sees-less'],
  ['no-such-scenario', undefined],
])('%s is followed by %s', (id, next) => {
  expect(nextScenario(gallery, id)?.id).toBe(next);
});

test('from each row of each path, the Next links lead through the rest of the paths', () => {
  const rows = chapters.flatMap((chapter) => pathOf(gallery, chapter).map(({ id }) => [chapter, id]));
  const following = rows.map(([chapter, id]) => {
    const next = nextScenario(gallery, id!, chapter);
    return next && [next.listedIn, next.id];
  });
  expect(following).toEqual([...rows.slice(1), undefined]);
});

test.each([
  ['cap-refuse', undefined, 'replication-asynchronous'],
  ['cap-refuse', 'ch6', 'replication-asynchronous'],
  ['cap-refuse', 'ch9', 'causal-during-partition'],
  ['commit-in-doubt', 'ch7', 'reply-lost'],
  ['commit-in-doubt', 'ch9', 'raft-crash-before-commit'],
  ['paxos-duel', 'ch8', 'paxos-duel-backoff'],
  ['paxos-duel', 'ch9', undefined],
  ['reply-lost', 'ch9', 'reply-lost-with-key'],
  ['reply-lost', 'no such chapter', 'reply-lost-with-key'],
])('%s, for a reader of %s, is followed by %s', (id, followed, next) => {
  expect(nextScenario(gallery, id, followed)?.id).toBe(next);
});

test('the book order lists each scenario once', () => {
  const ids = inBookOrder(gallery).map(({ id }) => id);
  expect(ids.toSorted()).toEqual(gallery.scenarios.map(({ id }) => id).toSorted());
});

test('a scenario off the path is followed by the next one on its page', () => {
  const { scenarios } = gallery.notes.find((note) => note.scenarios.includes('accord-fast-path'))!;
  expect(nextScenario(gallery, 'accord-fast-path')?.id).toBe(scenarios[scenarios.indexOf('accord-fast-path') + 1]);
});

test('the path of chapter 7 has two runs for the puzzle of each task', () => {
  const puzzles = pathOf(gallery, 'ch7').flatMap(({ id }) => puzzleOfScenario(id)?.id ?? []);
  expect(puzzles).toEqual(['list', 'list', 'transfer', 'transfer', 'photos', 'photos']);
});

test('a scenario without notes gets a section that the scenarios of its model refer to', () => {
  for (const model of new Set(gallery.scenarios.map((each) => each.model))) {
    const sees = gallery.scenarios.flatMap((each) => (each.model === model ? each.sees : []));
    expect(sees, model).toContain(sectionsAbout(gallery, { model, covers: [] })[0]?.see);
  }
});
