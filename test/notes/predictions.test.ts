/** Checks each prediction against the run of its scenario. */
import { describe, expect, test } from 'vitest';
import { formatTime } from '../../src/base/time';
import { CHAPTERS } from '../../src/notes/chapters';
import { pinNotes } from '../../src/notes/own/pins';
import { pathOf } from '../../src/notes/paths';
import { PREDICTIONS, titleOnPath } from '../../src/notes/predictions/all';
import { pose } from '../../src/notes/predictions/prediction';
import { NO_PROGRESS, predictionKey, withAnswer, withStepped } from '../../src/notes/progress';
import { describeWithNode } from '../../src/trace/labels/describe';
import { storyEvents } from '../../src/trace/story';
import { bundledGallery } from '../bundled';
import { bundledRun } from './runs';

const onPaths = [...CHAPTERS.keys()].flatMap((chapter) => pathOf(bundledGallery(), chapter));

test('the scenarios on the paths, and no others, have a prediction with a title of its own', () => {
  expect([...PREDICTIONS.keys()]).toEqual(onPaths.map(({ id }) => id));
  const titles = [...PREDICTIONS.values(), ...onPaths].map(({ title }) => title);
  expect(new Set(titles).size).toBe(titles.length);
  expect(titles.filter((title) => title.length > 60 || !title.includes(': '))).toEqual([]);
});

describe.each([...PREDICTIONS])('%s', (id, prediction) => {
  const hasFact = (text: string): boolean => text.toLowerCase().includes(prediction.fact.toLowerCase());

  test('the right choice, and no other, states a fact of the deciding event', () => {
    const { trace } = bundledRun(id);
    const { deciding, choices } = pose(prediction, trace)!;
    expect(`${formatTime(trace.t[deciding]!)} ${describeWithNode(trace, deciding)}`).toSatisfy(hasFact);
    expect(choices.filter(({ right }) => right)).toHaveLength(1);
    expect(choices.map(({ text }) => hasFact(text))).toEqual(choices.map(({ right }) => right === true));
    expect(new Set(choices.map(({ reason }) => reason)).size).toBeGreaterThanOrEqual(3);
  });

  test('the question and the answer are at events of the story', () => {
    const { scenario, trace } = bundledRun(id);
    const { lastShown, deciding } = pose(prediction, trace)!;
    const noted = pinNotes(scenario, trace).notes.map(({ event }) => event);
    expect([...storyEvents(trace, noted)]).toEqual(expect.arrayContaining([lastShown, deciding]));
  });
});

test('no position of the right choice is a good guess', () => {
  const positions = [...PREDICTIONS.values()].map(({ choices }) => choices.findIndex(({ right }) => right));
  for (const position of new Set(positions))
    expect(positions.filter((each) => each === position).length / positions.length).toBeLessThan(0.45);
});

test('a prediction is not posed for a run that lacks its deciding event', () => {
  expect(pose(PREDICTIONS.get('reply-lost')!, bundledRun('reply-lost-with-key').trace)).toBeUndefined();
});

test('the path shows the full title only after an answer, a skip or stepping through', () => {
  const scenario = onPaths.find(({ id }) => id === 'reply-lost')!;
  expect(titleOnPath(NO_PROGRESS, scenario)).toBe('Lost reply: alice retries a payment');
  for (const progress of [
    withAnswer(NO_PROGRESS, predictionKey('reply-lost'), 'wrong'),
    withAnswer(NO_PROGRESS, predictionKey('reply-lost'), 'seen'),
    withStepped(NO_PROGRESS, 'reply-lost'),
  ])
    expect(titleOnPath(progress, scenario)).toBe(scenario.title);
});
