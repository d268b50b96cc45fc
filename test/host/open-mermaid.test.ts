// @module-tag slow
/** “Step through my Mermaid diagram”: which files it offers, what it writes, and what it opens. */
import { beforeEach, expect, test, vi } from 'vitest';
import type { Host } from '../../src/host/host';
import { openMermaid } from '../../src/host/scenario/commands/open-mermaid';
import type { Uri } from './walk/fake/values';

const editor = vi.hoisted(() => ({
  files: new Map<string, string>(),
  choice: '',
  offered: [] as string[],
  opened: [] as unknown[][],
}));

vi.mock('vscode', async () => {
  const values = await import('./walk/fake/values');
  const workspace = {
    workspaceFolders: [{ uri: values.Uri.file('/work') }],
    asRelativePath: ({ path }: Uri) => path.slice('/work/'.length),
  };
  const window = {
    tabGroups: { all: [], activeTabGroup: { tabs: [] } },
    async showQuickPick(items: Promise<{ label: string }[]>) {
      editor.offered = (await items).map(({ label }) => label);
      return (await items).find(({ label }) => label === editor.choice);
    },
    showTextDocument: ({ path }: Uri, { viewColumn }: { viewColumn: number }) =>
      editor.opened.push([path, 'text', viewColumn]),
  };
  const commands = {
    executeCommand: (_: string, { path }: Uri, ...rest: unknown[]) => editor.opened.push([path, ...rest]),
  };
  return {
    ...values,
    ViewColumn: { One: 1, Two: 2 },
    QuickPickItemKind: { Separator: -1 },
    workspace,
    window,
    commands,
  };
});
vi.mock('../../src/host/files', async (original) => {
  const values = await import('./walk/fake/values');
  return {
    ...(await original<object>()),
    exists: async ({ path }: Uri) => editor.files.has(path),
    latestTextOf: async ({ path }: Uri) => editor.files.get(path),
    findFiles: async (glob: string) =>
      [...editor.files.keys()].map((path) => values.Uri.file(path)).filter((uri) => values.matchesGlob(glob, uri)),
  };
});
vi.mock('../../src/host/save-location', async () => {
  const values = await import('./walk/fake/values');
  return { saveFolder: () => values.Uri.file('/work') };
});
vi.mock('../../src/host/writable', () => ({ isWritable: () => true }));
vi.mock('../../src/host/write-file', () => ({
  writeVerified: async ({ path }: Uri, text: string) => editor.files.set(path, text),
}));

const FILES: [string, string][] = [
  ['/work/diagram.mmd', 'sequenceDiagram\n  web->>api: get'],
  ['/work/design.md', '```mermaid\nsequenceDiagram\n  web->>api: put\n```'],
  ['/work/flow.mmd', 'flowchart LR\n  web --> api'],
  ['/work/readme.md', '# Shop'],
];

beforeEach(() => void Object.assign(editor, { files: new Map(FILES), opened: [] }));

function choose(label: string): Promise<unknown> {
  editor.choice = label;
  return openMermaid({} as Host);
}

test('offers the files with a sequence diagram, and changes nothing if cancelled', async () => {
  expect(await choose('')).toBeUndefined();
  expect(editor.offered).toEqual(['New File', 'File…', 'In this workspace', 'design.md', 'diagram.mmd']);
  expect([editor.opened, [...editor.files]]).toEqual([[], FILES]);
});

test('opens the source on the left and its diagram on the right', async () => {
  await choose('design.md');
  expect(editor.opened).toEqual([
    ['/work/design.md', 'text', 1],
    ['/work/design.md', 'faultline.recording', 2],
  ]);
});

test('writes the example under an unused name', async () => {
  await choose('New File');
  expect([...editor.files]).toEqual([...FILES, ['/work/diagram-2.mmd', expect.stringMatching(/^sequenceDiagram\n/)]]);
  expect(editor.opened.at(-1)).toEqual(['/work/diagram-2.mmd', 'faultline.recording', 2]);
});
