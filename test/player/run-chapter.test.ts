// @module-tag slow
import { expect, test } from 'vitest';
import { chapterOfRun } from '../../src/workspace/runs/run-chapter';
import type { WorkspaceRuns } from '../../src/workspace/runs/run-chapter';
import { bundledGallery } from '../bundled';

const BUNDLED = 'faultline:/scenarios/ch5/own-write-vanishes.scenario.yaml';

test.each([
  ['ch9/', BUNDLED, 'ch9'],
  ['club/Chapter 7/anna/', undefined, 'ch7'],
  ['06-replication/', undefined, 'ch5'],
  ['глава-6/', undefined, 'ch6'],
  ['ch7-8/', undefined, 'ch8'],
  ['week9/', BUNDLED, 'ch5'],
  ['', 'ch9/homework.scenario.yaml', 'ch9'],
  ['week9/', undefined, 'ch8'],
])('a run in “%s” with the original %s is in %s', (folder, original, chapter) => {
  const address = `${folder}mine.scenario.yaml`;
  const runs: WorkspaceRuns = {
    pathOf: (each) => each,
    textOf: () => 'model: request-reply\n',
    originalOf: (each) => (each === address ? original : undefined),
  };
  expect(chapterOfRun(bundledGallery(), runs, address)).toBe(chapter);
});
