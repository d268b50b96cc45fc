/** The actions of the walk in a course tab. */
import { expect } from 'vitest';
import { Uri } from './fake/values';
import { REPLY_LOST, isCourse } from './reader';
import type { Action, Reader } from './reader';

const WITH_KEY = new Uri('faultline', '/scenarios/ch8/reply-lost-with-key.scenario.yaml');

/** A move changes the lesson of at most one course tab. */
async function moveTo(reader: Reader, lesson: Uri | undefined, move: () => unknown): Promise<void> {
  const { tabs } = reader.window;
  const before = new Map(tabs.tabs.map((tab) => [tab, tab.file.path]));
  await reader.act({}, move);
  if (lesson !== undefined) expect(reader.uri.path, 'the active lesson').toBe(lesson.path);
  for (const tab of tabs.tabs) if (tab !== reader.tab) expect(tab.file.path, 'another tab').toBe(before.get(tab));
}

export const COURSE_ACTIONS = {
  lesson: {
    weight: 5,
    applies: () => true,
    run(reader, choice) {
      const uri = choice % 2 === 0 ? REPLY_LOST : WITH_KEY;
      return moveTo(reader, uri, () => reader.window.execute('faultline.openItem', { uri, kind: 'scenario' }));
    },
  },
  rest: {
    weight: 3,
    applies: ({ tab }) => isCourse(tab),
    run: (reader) => moveTo(reader, reader.uri, () => reader.page!.send({ type: 'prepareNext' })),
  },
  nextLesson: {
    weight: 4,
    // The question of the next lesson would suspend its what-if, which lesson-experiments.test.ts covers.
    applies: (reader) =>
      reader.page !== undefined && reader.uri.path === REPLY_LOST.path && !reader.whatIfs.has(WITH_KEY.path),
    run: (reader) => moveTo(reader, WITH_KEY, () => reader.page!.send({ type: 'openNext' })),
  },
  previousLesson: {
    weight: 2,
    applies: ({ tab }) => isCourse(tab),
    run: (reader) => moveTo(reader, undefined, () => reader.window.execute('faultline.previousLesson')),
  },
  reopenCourse: {
    weight: 2,
    applies: ({ tab }) => isCourse(tab),
    async run(reader) {
      const { tab, uri, window } = reader;
      await reader.act({}, () => window.tabs.close(tab!));
      await moveTo(reader, uri, () => window.tabs.open(tab!.input));
    },
  },
  releaseDocuments: {
    weight: 1,
    applies: () => true,
    run: (reader) => reader.act({}, () => reader.window.releaseDocuments()),
  },
} satisfies Record<string, Action>;
