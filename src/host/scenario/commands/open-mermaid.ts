/**
 * “Step through my Mermaid diagram” and “Write a sequence diagram”: opens the source of a sequence diagram beside the
 * diagram.
 */
import { QuickPickItemKind, Uri, ViewColumn, commands, window, workspace } from 'vscode';
import type { QuickPickItem } from 'vscode';
import { STORY_STARTER } from '../../../scenario/starters';
import { readBundledText } from '../../code/project-files';
import { exists, findFiles, latestTextOf, mapConcurrently } from '../../files';
import { freeName } from '../../free-name';
import type { Host } from '../../host';
import { RECORDING_EDITOR, openSource } from '../../open';
import { saveFolder } from '../../save-location';
import { isWritable } from '../../writable';
import { writeVerified } from '../../write-file';

type Choice = QuickPickItem & { readonly resolve?: () => Promise<Uri | undefined> };

const NEW_FILE = 'diagram.mmd';
const EXAMPLE = `sequenceDiagram
    %% Replace this with your diagram.
    gateway->>orders: refund
    orders->>provider: refund 10
    provider--xorders: ok
    orders->>provider: refund 10 (retry)
    provider-->>orders: ok
    orders-->>gateway: ok
`;
const FILTERS = { 'Mermaid or Markdown': ['mmd', 'mermaid', 'md'] };
/** The max number of files of each kind, Mermaid and Markdown, that are searched for a diagram. */
const MAX_FILES = 500;

/** Resolves to the URI of the source, or to undefined if cancelled. */
export async function openMermaid(host: Host): Promise<Uri | undefined> {
  const chosen = await window.showQuickPick(choices(host), { placeHolder: 'Select a Mermaid sequence diagram' });
  const uri = await chosen?.resolve?.();
  return uri && openBesideSource(uri);
}

/** Like `openMermaid`, but with a copy of the starter. */
export async function drawStory(host: Host): Promise<Uri | undefined> {
  const uri = await createFile(host, `${STORY_STARTER.id}.mmd`, await readBundledText(STORY_STARTER.path));
  return uri && openBesideSource(uri);
}

async function openBesideSource(uri: Uri): Promise<Uri> {
  await openSource(uri, ViewColumn.One);
  await commands.executeCommand('vscode.openWith', uri, RECORDING_EDITOR, ViewColumn.Two);
  return uri;
}

async function choices(host: Host): Promise<Choice[]> {
  const own = (await filesWithDiagram())
    .map((uri): Choice => ({ label: workspace.asRelativePath(uri), resolve: async () => uri }))
    .sort((a, b) => (a.label < b.label ? -1 : 1));
  return [
    {
      label: 'New File',
      description: 'an example to replace with your diagram',
      resolve: () => createFile(host, NEW_FILE, EXAMPLE),
    },
    { label: 'File…', resolve: async () => (await window.showOpenDialog({ filters: FILTERS }))?.[0] },
    ...(own.length > 0 ? [{ label: 'In this workspace', kind: QuickPickItemKind.Separator }, ...own] : []),
  ];
}

async function filesWithDiagram(): Promise<Uri[]> {
  const found = await Promise.all(
    ['**/*.{mmd,mermaid}', '**/*.md'].map((files) => findFiles(files, '**/{node_modules,.git}/**', MAX_FILES)),
  );
  const files = found.flat();
  const matches = await mapConcurrently(files, async (uri) => (await latestTextOf(uri))?.includes('sequenceDiagram'));
  return files.filter((_, i) => matches[i]);
}

async function createFile(host: Host, fileName: string, text: string): Promise<Uri | undefined> {
  const folder = saveFolder(host);
  const name = folder && (await freeName(fileName, (each) => exists(Uri.joinPath(folder, each))));
  const proposed = folder && Uri.joinPath(folder, name!);
  const hasOneRoot = workspace.workspaceFolders?.filter(({ uri }) => isWritable(uri)).length === 1;
  const uri = hasOneRoot
    ? proposed
    : await window.showSaveDialog({ filters: FILTERS, ...(proposed && { defaultUri: proposed }) });
  if (uri !== undefined) await writeVerified(uri, text);
  return uri;
}
