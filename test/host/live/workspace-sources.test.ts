/** Tests which changes on disk count as an edit of the source. */
import { afterEach, expect, test, vi } from 'vitest';
import type { Uri } from 'vscode';
import { createWorkspaceSources } from '../../../src/host/live/workspace-sources';

const disk = vi.hoisted(() => ({ onChange: (_: object): void => {} }));

vi.mock('vscode', () => ({
  Disposable: { from: () => ({}) },
  workspace: {
    asRelativePath: ({ path }: Uri) => path.slice('/build/shop/'.length),
    fs: { stat: async () => ({ mtime: 90 }) },
    createFileSystemWatcher: () => ({
      onDidChange: (listener: typeof disk.onChange) => (disk.onChange = listener),
      onDidCreate() {},
      onDidDelete() {},
    }),
  },
}));

afterEach(() => void vi.useRealTimers());

test.each([
  ['src/items.js', true],
  ['builder/worker.py', true],
  ['dist/items.js', false],
  ['web/.next/server/page.js', false],
  ['node_modules/x/index.js', false],
  ['notes.md', false],
])('a change of %s is an edit at the time of its file: %s', async (path, isEdit) => {
  vi.useFakeTimers({ now: 100 });
  const sources = createWorkspaceSources();
  sources.watch();
  disk.onChange({ path: `/build/shop/${path}` });
  await vi.runAllTimersAsync();
  expect([90, 95].map((ms) => sources.lastEditBefore(ms))).toEqual([-Infinity, isEdit ? 90 : -Infinity]);
});
