/** Tests which Markdown files of a workspace are read and quoted as study notes. */
import { expect, test, vi } from 'vitest';
import { studyFiles } from '../../src/host/notes/study/study-index';
import type { Uri } from './walk/fake/values';

// The workspace folder and its parent have the names of dependency folders.
const disk = vi.hoisted(() => ({ root: 'file:///deps/vendor/', paths: [] as string[], read: [] as string[] }));

vi.mock('vscode', async () => ({
  ...(await import('./walk/fake/values')),
  workspace: {
    textDocuments: [],
    getWorkspaceFolder: ({ path }: Uri) => (path.startsWith('/deps/vendor') ? {} : undefined),
    asRelativePath: ({ path }: Uri) => path.slice('/deps/'.length),
  },
}));

vi.mock('../../src/host/documents/notes-index', async () => {
  const values = await import('./walk/fake/values');
  const index = {
    onMarkdownChange: () => ({}),
    markdownFiles: async () => disk.paths.map((path) => disk.root + path),
    async read(uri: Uri) {
      disk.read.push(uri.toString());
      return { text: '# DDIA' };
    },
  };
  return { notesIndex: () => index, addressOfUri: String, uriAt: (address: string) => values.Uri.parse(address) };
});

test('the files of dependencies are not read, and those of private folders are', async () => {
  const own = ['.private/a.md', 'my-notes/ch8.md', 'packages/shop/a.md', 'vendor-lock-in/a.md', 'vendor.md'];
  const dependencies = [
    'vendor/example.org/redlock',
    'shop/.venv/share',
    'py312/lib/python3.12/site-packages/lock',
    'go/pkg/mod/lock',
    'third_party/lock',
    'build/_deps/lock-src',
    'ios/Pods/Lock',
    'packages/Lock.2.3.1',
    '.terraform/modules/lock',
  ];
  disk.paths = [...own, ...dependencies.map((folder) => `${folder}/README.md`)];
  const expected = own.map((path) => disk.root + path);
  expect((await studyFiles()).map(({ uri }) => uri.toString())).toEqual(expected);
  expect(disk.read).toEqual(expected);
});
