// @module-tag slow
/** A save dialog proposes a named file in a writable folder, whichever document it starts from. */
import { basename } from 'node:path/posix';
import { expect, test, vi } from 'vitest';
import { exportNotes } from '../../src/host/export/export-notes';
import { createPictureExport } from '../../src/host/export/export-picture';
import { exportPlayer } from '../../src/host/export/player-commands';
import type { Host } from '../../src/host/host';
import type { LiveFeed } from '../../src/host/live/live-feed';
import { saveReceived } from '../../src/host/live/save-received';
import type { PictureFormat } from '../../src/host/view/picture-choices';
import { Uri } from './walk/fake/values';

const editor = vi.hoisted(() => ({
  roots: [] as string[],
  files: [] as string[],
  choice: '',
  proposed: undefined as string | undefined,
}));

vi.mock('vscode', async () => {
  const values = await import('./walk/fake/values');
  const workspace = {
    getConfiguration: () => new Map(),
    get workspaceFolders() {
      return editor.roots.map((root) => ({ uri: values.Uri.parse(root) }));
    },
    getWorkspaceFolder: (uri: Uri) => editor.roots.find((root) => uri.toString().startsWith(root)),
    openTextDocument: async ({ path }: Uri) => ({
      version: 1,
      getText: () => (path.includes('ddia') ? '## Chapter 7\r\nA\r\n## Chapter 8\r\nB' : ''),
    }),
    fs: {
      isWritableFileSystem: (scheme: string) => scheme === 'file',
      async stat(uri: Uri) {
        if (!editor.files.includes(uri.path)) throw values.FileSystemError.FileNotFound(uri);
        return { type: 1 };
      },
    },
  };
  const window = {
    showQuickPick: async (items: { label: string }[]) => items.find(({ label }) => label === editor.choice),
    async showSaveDialog({ defaultUri }: { defaultUri?: Uri }) {
      editor.proposed = defaultUri?.toString();
    },
  };
  return { ...values, workspace, window };
});

// The user cancels each dialog, so nothing is exported.
vi.mock('../../src/host/compare/compare-sides', () => ({ isScenario: undefined, openSide: undefined }));
vi.mock('../../src/host/documents/notes-files', () => ({ orphanWarnings: undefined }));
vi.mock('../../src/host/documents/private-folder', () => ({
  ensureIgnored: undefined,
  privateVariantFolder: async () => undefined,
}));
vi.mock('../../src/host/export/publication', () => ({
  keyOf: undefined,
  openPublication: undefined,
  publishedNotes: undefined,
}));
vi.mock('../../src/host/export/notebook', () => ({ notebookRuns: undefined }));
vi.mock('../../src/host/export/player-environment', () => ({
  playerEnvironment: undefined,
  nameOf: ({ path }: Uri) => basename(path),
}));
vi.mock('../../src/host/export/present-notes', () => ({ takeNotes: undefined }));
vi.mock('../../src/host/recording/open-recording', () => ({ openAsDiagram: undefined }));
vi.mock('../../src/player/build-deck', () => ({ buildDeck: undefined }));
vi.mock('../../src/player/html/document', () => ({ playerHtml: undefined }));

const host = {
  homeFolder: Uri.file('/home/anna'),
  views: { active: () => undefined, all: [] },
  memory: { get: () => undefined },
} as unknown as Host;

async function proposedBy(
  save: () => Promise<unknown>,
  roots = ['file:///club'],
  files: string[] = [],
): Promise<string | undefined> {
  Object.assign(editor, { roots, files, proposed: undefined });
  await save();
  return editor.proposed;
}

function exportPicture(uri: Uri, form: PictureFormat = 'svg'): Promise<void> {
  const pictures = createPictureExport(() => ({ uri, send() {} }) as never, host);
  void pictures.wish({ part: 'whole', form, theme: 'light' });
  const run = {
    trace: { header: { model: 'request-reply', seed: 1, facts: true }, origin: { kind: 'simulation' } },
    notes: [],
  };
  return pictures.start(run as never, 'save', { folds: [], parts: { whole: { total: 1 } } } as never);
}

function comparison(left: string, right: string): Uri {
  const query = JSON.stringify({ left: { uri: left }, right: { uri: right } });
  return Object.assign(new Uri('faultline-comparison', '/a ⇄ b'), { query });
}

test.each([
  [Uri.parse('file:///club/ch9/a.scenario.yaml'), 'file:///club/ch9/a.svg'],
  [Uri.parse('faultline:/scenarios/ch8/a.scenario.yaml'), 'file:///club/a.svg'],
  [Uri.parse('git:/club/a.scenario.yaml'), 'file:///club/a.svg'],
  [Uri.parse('untitled:Untitled-1'), 'file:///club/Untitled-1.svg'],
  [Uri.parse('faultline-live:/Live'), 'file:///club/Live.svg'],
  [comparison('faultline:/a.scenario.yaml', 'faultline:/b.scenario.yaml'), 'file:///club/a-vs-b.svg'],
  [comparison('faultline:/a.scenario.yaml', 'file:///club/ch9/b.scenario.yaml'), 'file:///club/ch9/a-vs-b.svg'],
])('the picture of %s is proposed as %s', async (document, expected) => {
  expect(await proposedBy(() => exportPicture(document))).toBe(expected);
});

test.each(['git:/club/a.scenario.yaml', 'faultline-live:/a', 'untitled:a'])(
  'the annotated run %s is proposed in the workspace',
  async (document) => {
    const save = () => exportNotes(host, { of: [Uri.parse(document)], form: 'document' }, undefined);
    expect(await proposedBy(save)).toBe('file:///club/a-annotated.md');
  },
);

test('the web page of a workspace folder is proposed inside that folder', async () => {
  expect(await proposedBy(() => exportPlayer(host, Uri.file('/club'), undefined))).toBe('file:///club/club.html');
});

test.each([
  ['a.svg', () => exportPicture(Uri.parse('faultline:/a.scenario.yaml'))],
  ['ch8.html', () => exportPlayer(host, 'ch8', undefined)],
  ['received.otlp.jsonl', () => saveReceived(host, { spans: 1, logs: 0 } as LiveFeed)],
])('without a writable workspace folder, %s is proposed in the home folder', async (name, save) => {
  expect(await proposedBy(save, [])).toBe(`file:///home/anna/${name}`);
  expect(await proposedBy(save, ['read-only:/club'])).toBe(`file:///home/anna/${name}`);
});

test.each([
  ['All Chapters', 'file:///club/ddia.html'],
  ['Chapter 8', 'file:///club/ddia-ch8.html'],
  ['nothing', undefined],
])('after selecting %s of study notes, an export proposes %s', async (choice, expected) => {
  editor.choice = choice;
  expect(await proposedBy(() => exportPlayer(host, Uri.file('/club/ddia.txt'), undefined))).toBe(expected);
});

const saveNotes = (form: string) => () => exportNotes(host, { form }, undefined);
const savePicture = (form: PictureFormat) => () => exportPicture(Uri.file('/club/a.scenario.yaml'), form);

test.each([
  [['annotated-runs.md'], 'annotated-runs-2.md', saveNotes('document')],
  [['annotated-runs.md', 'annotated-runs-2.files'], 'annotated-runs-3.md', saveNotes('slides-markdown')],
  [['annotated-runs.html'], 'annotated-runs-2.html', saveNotes('page')],
  [['a.md'], 'a-2.md', savePicture('markdown-alone')],
  [['a.svg'], 'a-2.md', savePicture('markdown')],
  [['a.mmd'], 'a-2.mmd', savePicture('mermaid')],
  [['a.svg'], 'a-2.svg', savePicture('svg')],
  [['index.html'], 'index-2.html', () => exportPlayer(host, Uri.file('/club/index.md'), undefined)],
])('beside %j, an export proposes %s', async (existing, expected, save) => {
  const files = existing.map((name) => `/club/${name}`);
  expect(await proposedBy(save, undefined, files)).toBe(`file:///club/${expected}`);
});
