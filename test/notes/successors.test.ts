// @module-tag slow
/** A lesson with `replaces` takes the place of its predecessor, which stays reachable. */
import { describe, expect, test } from 'vitest';
import { scenarioToContinue } from '../../src/notes/course/paths';
import {
  NO_PROGRESS,
  isMissed,
  progressToStore,
  readProgress,
  stateOf,
  withStepped,
} from '../../src/notes/course/progress';
import { LESSON_IDS } from '../../src/notes/course/contents';
import releasedLessons from '../../src/old-forms/unlisted-lessons.json';
import { SUCCESSORS } from '../../src/notes/course/successors';
import { createLinkReader } from '../../src/notes/matching/document-links';
import { createScenarioSearch } from '../../src/notes/search/scenarios';
import { bundledGallery } from '../bundled';

const gallery = bundledGallery();
const search = createScenarioSearch(gallery);
const readLinks = createLinkReader(gallery, []);

describe.each([...SUCCESSORS])('%s is replaced by %s', (predecessor, successor) => {
  const { title, topics } = gallery.scenarios.find(({ id }) => id === predecessor)!;
  const orderIn = (scenarios: readonly { readonly id: string }[]): string[] =>
    scenarios.map(({ id }) => id).filter((id) => id === predecessor || id === successor);

  test('its topics offer the successor first', () => {
    for (const topic of topics) expect(orderIn(search(topic)), topic).toEqual([successor, predecessor]);
    expect(orderIn(readLinks(`## ${topics[0]}`).at(0)!.scenarios)[0]).toBe(successor);
  });

  test('its id and its title still find it', () => {
    expect([predecessor, title].map((query) => search(query)[0]!.id)).toEqual([predecessor, predecessor]);
  });
});

test('a successor inherits the progress of an earlier release', () => {
  const progress = readProgress({
    opened: ['quorum-too-small', 'quorum-overlaps'],
    stepped: ['quorum-too-small'],
    answered: { 'predict/quorum-too-small': 'wrong' },
  });
  const ids = ['quorum-too-small', 'quorum-small', 'quorum-majority'];
  expect(ids.map((id) => stateOf(progress, id))).toEqual(['stepped', 'stepped', 'opened']);
  expect(ids.filter((id) => isMissed(progress, id))).toEqual(['quorum-small']);
  expect(scenarioToContinue(progress, 'ch5')).toBe('quorum-majority');
  expect(readProgress(progressToStore(progress))).toEqual(progress);
});

test.each([
  ['wrong', true],
  ['right', false],
])('a successor inherits the test that followed a %s answer', (answer, isRight) => {
  const progress = readProgress({
    answered: { 'predict/queue-for-one': answer },
    tested: { 'predict/queue-for-one': { isRight, atMs: 5 } },
  });
  expect(progress.tested).toEqual({ 'predict/queue-in-switch': { isRight, atMs: 5 } });
  expect(isMissed(progress, 'queue-in-switch')).toBe(!isRight);
  expect(readProgress(progressToStore(progress))).toEqual(progress);
});

describe('a scenario that was only stepped through before it became a lesson', () => {
  const lessonsOf = (stored: object): string[] => (stored as { lessons: string[] }).lessons;
  const stepped = ['reply-lost', 'quorum-too-small', 'split-brain', 'shop-down'];
  const older = {
    opened: stepped,
    stepped,
    lessons: lessonsOf(progressToStore(NO_PROGRESS)).filter((id) => !['reply-lost', 'quorum-small'].includes(id)),
  };

  test('is unread, and so is its successor', () => {
    const progress = readProgress(older);
    expect(['reply-lost', 'quorum-small'].map((id) => stateOf(progress, id))).toEqual(['new', 'new']);
    expect(progress.stepped).toEqual(['quorum-too-small', 'split-brain', 'shop-down']);
  });

  test('stays finished once it is read as a lesson, or if it has an answer', () => {
    const reread = readProgress(progressToStore(withStepped(readProgress(older), 'reply-lost')));
    const answered = readProgress({ ...older, answered: { 'predict/reply-lost': 'seen' } });
    expect([reread, answered].map((progress) => stateOf(progress, 'reply-lost'))).toEqual(['stepped', 'stepped']);
  });

  test('in the progress of 0.14.0, is each lesson that its paths lacked', () => {
    const ids = gallery.scenarios.map(({ id }) => id);
    const progress = readProgress({ opened: ids, stepped: ids, replaced: [] });
    const unread = [...LESSON_IDS].filter((id) => !releasedLessons.includes(id));
    expect(releasedLessons).toHaveLength(94);
    expect(ids.filter((id) => stateOf(progress, id) !== 'stepped').sort()).toEqual(unread.sort());
  });
});

test('a later visit to the predecessor does not finish the successor', () => {
  const stored = progressToStore(withStepped(NO_PROGRESS, 'quorum-too-small'));
  expect(stateOf(readProgress(stored), 'quorum-small')).toBe('new');
});
