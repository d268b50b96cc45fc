// @module-tag slow
import { expect, test } from 'vitest';
import { affectedTests, isSoakFile, isSweepFile } from '../../scripts/test/selection.mjs';

/** A quoted path of a source file would make that file a dependency of this test. */
const source = (path: string): string => ['src', path].join('/');

test.each([
  ['cli/commands/diff.ts', 'test/cli/'],
  ['host/commands.ts', 'test/host/walk/'],
  ['receiver/thread.ts', 'test/receiver/thread'],
  ['user-code/guest/main.ts', 'test/user-code/'],
])('a change to %s selects the tests that bundle it', (path, prefix) => {
  const { fast, slow } = affectedTests([source(path)]);
  expect([...fast, ...slow]).toContainEqual(expect.stringContaining(prefix));
});

test('a module’s own tests run even if all of them are slow', () => {
  const { fast, slow } = affectedTests([source('diagram/structure/shared-lanes.ts')]);
  expect(fast).not.toEqual([]);
  expect(slow).toContain('test/diagram/layout/shared-lanes.test.ts');
});

test.each([
  ['workspace/publish/publish-rule.ts', 'test/player/publish-rule.test.ts'],
  ['workspace/git/ignore-rules.ts', 'test/player/publish-rule.test.ts'],
  ['host/documents/encoding-guard.ts', 'test/host/legacy-files.test.ts'],
])('%s protects users’ files, so it has a fast test', (path, testPath) => {
  expect(affectedTests([source(path)]).fast).toContain(testPath);
});

test('a changed test file runs with its slow tests', () => {
  const path = 'test/puzzles/answers.test.ts';
  expect(affectedTests([path])).toEqual({ fast: [], slow: [path], untested: [] });
});

test.each([
  ['test/kernel/world.property.test.ts', true, false],
  ['test/puzzles/answers.test.ts', false, true],
  ['test/why/what-ifs.test.ts', false, true],
  ['test/scripts/platform.test.ts', false, false],
])('%s: soak %s, sweep %s', (path, isSoak, isSweep) => {
  expect([isSoakFile(path), isSweepFile(path)]).toEqual([isSoak, isSweep]);
});
