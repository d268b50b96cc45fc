/**
 * The notes files and scenarios of the workspace, each with its text. The index is built on first use, and a file watcher
 * keeps it current. A file is read again only after it has changed.
 */
import { Disposable, workspace } from 'vscode';
import type { Uri } from 'vscode';
import { isScenarioFile } from '../../base/files/scenario-file';
import { foldedPath } from '../../base/files/file-names';
import type { Gallery } from '../../notes/course/gallery';
import { diskSpelling } from '../../notes/user/disk-spelling';
import { MARKDOWN_FILE, MAX_NOTES_FILE_BYTES, isNotesFile } from '../../notes/user/notes-name';
import type { WorkspaceFiles } from '../../notes/user/notes-owner';
import { incompleteSearchWarning, searchFiles } from '../../notes/user/notes-search';
import type { SearchResult } from '../../notes/user/notes-search';
import { titleLink } from '../../notes/user/notes-title';
import { isRunLink } from '../../notes/user/run-link';
import { folderOf } from '../../notes/user/run-name';
import { exists, filesIn, isFolder, mapConcurrently, nameOf, decodeBytes, unsavedTextOf } from '../files';
import { uriOf } from '../gallery';
import { newSignal } from '../signal';
import { studyChoiceChanged, studyChoiceOf } from './study-choices';
import { addressOfUri, uriAt, workspaceDisk } from './workspace-disk';
import type { LocalFiles } from './workspace-disk';
import { WorkspaceSearch } from './workspace-search';

export { addressOfUri, uriAt };

export interface IndexedFile {
  readonly uri: Uri;
  readonly address: string;
  /** Undefined if the file is too large to read. */
  readonly text: string | undefined;
  /** True if the file does not decode, so that `text` lacks characters. */
  readonly isLossy: boolean;
  /** The path in the title. */
  readonly link: string | undefined;
}

export interface NotesIndex extends Disposable {
  /** Resolves to the notes files whose address passes `isWanted`. Only those are read. */
  files(isWanted?: (address: string) => boolean): Promise<IndexedFile[]>;
  scenarios(): Promise<IndexedFile[]>;
  /** Reads a notes file again, which may be outside the workspace. Resolves to undefined if it cannot be read. */
  read(uri: Uri): Promise<IndexedFile | undefined>;
  /** Resolves to the addresses of the files of all kinds. */
  addresses(): Promise<string[]>;
  /** Resolves to the addresses of the Markdown files other than notes files. */
  markdownFiles(): Promise<string[]>;
  /** Fires with the address of such a file, of other study notes or of a folder, as soon as it changes. */
  onMarkdownChange(listener: (address: string) => void): { dispose(): void };
  /** Omits the files in the folders that the search skips, such as the Trash and other worktrees. */
  withoutSkipped(uris: readonly Uri[]): Promise<Uri[]>;
  /** Resolves to a warning for each workspace folder that was not searched completely. */
  warnings(): Promise<string[]>;
  workspaceFiles(): Promise<WorkspaceFiles>;
  /** Resolves to the URI of a workspace file in the disk's spelling. VS Code keeps the case of a typed path or a link. */
  respelled(uri: Uri): Promise<Uri>;
  /** Searches any folder as it searches a workspace folder. */
  searchFolder(folder: Uri): Promise<SearchResult>;
  /** Fires after a change to a notes file, a scenario or the set of runs. */
  onChange(listener: () => void): { dispose(): void };
  /** Records a write to a notes file, which the watcher reports only later. */
  update(uri: Uri): void;
  /** Records a new scenario, which the watcher reports late, or never on some file systems. */
  addScenario(uri: Uri): void;
  /** Makes the next lookup search the workspace again. */
  invalidate(): void;
}

export const EXCLUDED_FILES = '**/node_modules/**';
/** A pull changes many files, and they are reported together. */
const THROTTLE_MS = 50;

let current: NotesIndex;

export function notesIndex(): NotesIndex {
  return current;
}

export function registerNotesIndex(gallery: () => Promise<Gallery>, local: LocalFiles | undefined): Disposable {
  const disk = workspaceDisk(local);
  const changed = newSignal<void>();
  const markdownChanged = newSignal<string>();
  const entries = new Map<string, Promise<IndexedFile | undefined>>();
  const titles = new WeakMap<IndexedFile, string | undefined>();
  let search: WorkspaceSearch | undefined;
  let watcher: Disposable | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  current = {
    files: async (isWanted = () => true) => cachedFiles([...(await searched()).notesFiles].filter(isWanted)),
    scenarios: async () => cachedFiles([...(await searched()).scenarioFiles]),
    read,
    addresses: async () => [...(await searched()).files],
    markdownFiles: async () => [...(await searched()).markdownFiles],
    onMarkdownChange: markdownChanged.on,
    async withoutSkipped(uris) {
      const result = await searched();
      return uris.filter((uri) => workspace.getWorkspaceFolder(uri) === undefined || result.covers(addressOfUri(uri)));
    },
    warnings: async () =>
      [...(await searched()).incompleteRoots].map((root) => incompleteSearchWarning(nameOf(uriAt(root)))),
    workspaceFiles: async () => ({
      roots: rootAddresses(),
      bundled: await gallery().then(({ scenarios, logs }) => [...scenarios, ...logs].map(uriOf).map(addressOfUri)),
      namesIn: (folder) => filesIn(uriAt(folder), /./),
      filesNamed: async (name) => (await searched()).filesNamed(name),
      titleOf,
    }),
    respelled,
    searchFolder: (folder) => searchFiles(disk, `${addressOfUri(folder)}/`),
    onChange: changed.on,
    update,
    addScenario(uri) {
      search?.addFile(addressOfUri(uri));
      entries.delete(addressOfUri(uri));
      notify();
    },
    invalidate,
    dispose() {
      clearTimeout(timer);
      watcher?.dispose();
    },
  };
  return current;

  async function cachedFiles(addresses: readonly string[]): Promise<IndexedFile[]> {
    const files = await mapConcurrently(addresses, (address) => {
      if (!entries.has(address)) entries.set(address, read(uriAt(address)));
      return entries.get(address)!;
    });
    return files.filter((file) => file !== undefined);
  }

  async function titleOf(scenario: string): Promise<string | undefined> {
    const [file] = await cachedFiles([scenario]);
    if (file?.text === undefined) return undefined;
    const { scenarioTitle } = await import('../../notes/user/scenario-title');
    if (!titles.has(file)) titles.set(file, scenarioTitle(file.text));
    return titles.get(file);
  }

  async function searched(): Promise<WorkspaceSearch> {
    watcher ??= watch();
    const result = (search ??= new WorkspaceSearch(disk, rootAddresses()));
    await result.ready;
    return result;
  }

  async function respelled(uri: Uri): Promise<Uri> {
    const address = addressOfUri(uri);
    const root = rootAddresses().find((each) => foldedPath(address).startsWith(foldedPath(each)));
    if (root === undefined) return uri;
    const result = await searched();
    if (result.hasFile(address)) return uri;
    const hasOtherSpelling = result.filesNamed(nameOf(uri)).some((file) => foldedPath(file) === foldedPath(address));
    // On a disk that respects case, the other spelling is another file.
    if (!hasOtherSpelling || !(await exists(uri))) return uri;
    const segments = address.split('/').slice(root.split('/').length - 1);
    return uriAt(await diskSpelling(disk, root, segments.join('/')));
  }

  async function read(uri: Uri): Promise<IndexedFile | undefined> {
    const address = addressOfUri(uri);
    try {
      const unsaved = unsavedTextOf(uri);
      const { text, isLossy } = unsaved === undefined ? await readSaved(uri) : { text: unsaved, isLossy: false };
      return { uri, address, text, isLossy, link: titleLink(text ?? '') };
    } catch {
      // The file is deleted or unreadable. Each file system has its own class of errors.
      return undefined;
    }
  }

  async function readSaved(uri: Uri): Promise<Pick<IndexedFile, 'text' | 'isLossy'>> {
    const bytes = await disk.read(addressOfUri(uri), MAX_NOTES_FILE_BYTES);
    if (bytes === undefined) return { text: undefined, isLossy: false };
    return decodeBytes(uri, bytes);
  }

  function watch(): Disposable {
    // A moved or deleted folder is reported without its files, so the pattern must match folders.
    const files = workspace.createFileSystemWatcher('**/*');
    return Disposable.from(
      files,
      studyChoiceChanged.on(markdownChanged.fire),
      files.onDidChange(update),
      files.onDidCreate((uri) => void onCreated(uri)),
      files.onDidDelete(onDeleted),
      workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length > 0) update(document.uri);
      }),
      // Closing the editor discards unsaved edits.
      workspace.onDidCloseTextDocument(({ uri }) => update(uri)),
      workspace.onDidChangeWorkspaceFolders(invalidate),
    );
  }

  async function onCreated(uri: Uri): Promise<void> {
    const address = addressOfUri(uri);
    if (isNotesFile(uri.path)) return update(uri);
    if (search?.covers(address) !== true) return;
    // A `.git` file can make its folder a worktree.
    if (nameOf(uri) === '.git') return onFolderCreated(folderOf(address));
    if (await isFolder(uri)) return onFolderCreated(`${address}/`);
    search?.addFile(address);
    update(uri);
    if (isRunLink(uri.path, 'step=')) notify();
  }

  function onFolderCreated(folder: string): void {
    // The workspace folder itself is never skipped, so it needs no second search.
    if (rootAddresses().includes(folder)) return;
    forgetTextsIn(folder);
    search?.addFolder(folder);
    notify();
  }

  function onDeleted(uri: Uri): void {
    const address = addressOfUri(uri);
    if (isNotesFile(uri.path)) return update(uri);
    if (search?.covers(address) !== true) return;
    if (search.hasFile(address)) {
      search.removeFile(address);
      update(uri);
      if (isRunLink(uri.path, 'step=')) notify();
      return;
    }
    forgetTextsIn(`${address}/`);
    search.removeFolder(`${address}/`);
    notify();
  }

  function forgetTextsIn(folder: string): void {
    for (const address of entries.keys()) if (address.startsWith(folder)) entries.delete(address);
    markdownChanged.fire(folder);
  }

  /** A deleted file stays in the search result, and is omitted because it cannot be read. */
  function update(uri: Uri): void {
    if (isScenarioFile(uri.path)) {
      // Only a scenario that has been read affects a result.
      if (entries.delete(addressOfUri(uri))) notify();
      return;
    }
    if (!isNotesFile(uri.path)) {
      const isChosen = studyChoiceOf(uri).status !== undefined;
      if (MARKDOWN_FILE.test(uri.path) || uri.scheme === 'untitled' || isChosen)
        markdownChanged.fire(addressOfUri(uri));
      return;
    }
    search?.addFile(addressOfUri(uri));
    entries.delete(addressOfUri(uri));
    notify();
  }

  function invalidate(): void {
    entries.clear();
    search = undefined;
    markdownChanged.fire('');
    notify();
  }

  function notify(): void {
    timer ??= setTimeout(() => {
      timer = undefined;
      changed.fire();
    }, THROTTLE_MS);
  }
}

function rootAddresses(): string[] {
  return (workspace.workspaceFolders ?? []).map(({ uri }) => `${addressOfUri(uri)}/`);
}
