/** A fake VS Code window that runs the real extension. Its methods are what a user does outside a diagram. */
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { bundledGallery, root } from '../../../bundled';
import { Clock } from './clock';
import { Disk } from './disk';
import { Documents } from './documents';
import type { TextDocument } from './documents';
import type { Extension } from './extension';
import { HtmlPanel } from './html-panel';
import { createQuickPick } from './search-pick';
import { Tabs } from './tabs';
import type { Panel, Tab } from './tabs';
import { Disposable, EventEmitter, TabInputCustom, TabInputText, Uri, inert, matchesGlob, orInert } from './values';
import type { InlayHint, RelativePattern, Renamed, WorkspaceEdit } from './values';
import { decode, encode, fromStored, toStored } from './encodings';
import { InputBox } from './input-box';

export interface WindowOptions {
  readonly showsTrees?: boolean;
  readonly hasFolder: boolean;
  readonly hasAutoSave: boolean;
  readonly hasAwkwardDisk?: boolean;
  /** The disk of another window. A save is then refused if the file has changed since VS Code read it. */
  readonly sharedDisk?: Disk;
}

interface TreeProvider {
  onDidChangeTreeData(listener: (items: unknown[] | undefined) => void): Disposable;
  getChildren(item?: unknown): Promise<unknown[]>;
  getTreeItem(item: unknown): { command?: { command: string; arguments: unknown[] } };
}

interface RecordingEditor {
  openCustomDocument(uri: Uri): unknown;
  resolveCustomEditor(document: unknown, panel: Panel): void;
}

export const FOLDER = '/work';
export const SUBFOLDER = `${FOLDER}/moved`;
/** The folder that the user selects in a save dialog. */
export const CHOSEN_FOLDER = '/chosen';
export const DIAGRAM = 'faultline.scenario';
export const STORAGE = Uri.file('/profile/faultline');
export const RECORDING = 'faultline.recording';
const EXTENSION = new Uri('extension', '/');

const KEYBINDINGS: { key: string; command: string }[] = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  .contributes.keybindings;

/** The extension creates its output channel once, so all windows share it. */
let exportDetails = '';
let galleryJson: string | undefined;

export class FakeWindow {
  readonly clock = new Clock();
  readonly disk: Disk;
  readonly documents: Documents;
  readonly tabs = new Tabs(this.clock, async (uri, panel) => {
    const recordings = this.recordingEditors.get(panel.viewType);
    if (recordings === undefined) return this.resolveEditor(await this.documents.open(uri), panel);
    return recordings.resolveCustomEditor(recordings.openCustomDocument(uri), panel);
  });
  focusedTree: string | undefined;
  /** The newest panel that is no editor of a file. */
  inputBox: InputBox | undefined;
  htmlPanel: HtmlPanel | undefined;
  /** The text that the user types into a search. */
  query = '';
  /** The index of the search result that the user accepts. */
  pickedRow = 0;
  readonly treeVisibility = new EventEmitter<{ visible: boolean }>();
  textEditor: { readonly document: TextDocument; readonly selection: object } | undefined;
  readonly visibleEditors: object[] = [];
  /** A test fires these after it has changed `textEditor`, its selection or `visibleEditors`. */
  readonly editorsChanged = new EventEmitter<void>();
  readonly selectionChanged = new EventEmitter<{ textEditor: object; selections: object[] }>();
  inlayHints: { provideInlayHints(document: TextDocument, range: object): Promise<InlayHint[]> } | undefined;
  /** Returns the item of a list that the user selects. */
  /** The rows of a list whose button the user presses. */
  declineItems = (_: { label: string }[]): object[] => [];
  pickItems = (items: { label: string; picked?: boolean }[]): object[] => items.filter(({ picked }) => picked);
  pickItem = (items: { label: string; description?: string }[], _title?: string): object | undefined => items[0];
  /** The lists that have confirmed an insertion, and what the user does in the next ones before they accept. */
  readonly lists: { readonly title: string; readonly rows: string[] }[] = [];
  listPlaceholder = '';
  listActions: ('accept' | 'change' | 'cancel')[] = [];
  readonly trees = new Map<string, TreeProvider>();
  /** The warnings and errors that the user sees, and the errors in the log. */
  alerts: string[] = [];
  /** The notifications of exports. Their details are in `alerts` or `notices`. */
  reports: string[] = [];
  /** The information messages without *Undo*. */
  readonly notices: string[] = [];
  logged: unknown[] = [];
  dialogs = 0;
  /** The paths of the files that have an entry in a collection of diagnostics. */
  readonly diagnosed = new Set<string>();
  /** The modal dialogs that were shown, and whether the user confirms the next ones. */
  questions: string[] = [];
  confirms = true;
  /** The index of the button with which the user confirms. */
  pickedButton = 0;
  /** The notifications with a button that are still open. */
  offers: { readonly action: string; readonly select: () => void }[] = [];
  /** The folders that were listed, and the patterns that were searched. */
  searched: string[] = [];
  readonly settings = new Map<string, unknown>();
  readonly configurationChanged = new EventEmitter<{ affectsConfiguration(section: string): boolean }>();
  /** Makes each read of the extension's files fail, as a download does without a network. */
  isOffline = false;
  /** Each write of a notes file waits for this promise. */
  notesWriteDelay: Promise<void> | undefined;
  private readonly commands = new Map<string, (...args: never[]) => unknown>();
  readonly state = new Map<string, string>();
  private readonly renamed = new EventEmitter<{ files: Renamed[] }>();
  private readonly deleted = new EventEmitter<{ files: Uri[] }>();
  /** The name that the user enters in a save dialog. */
  savedName: string | undefined;
  private readonly watchers: Disposable[] = [];
  private subscriptions: Disposable[] = [];
  private readonly recordingEditors = new Map<string, RecordingEditor>();
  private resolveEditor: (document: TextDocument, panel: Panel) => void = () => {};
  private bundled: Record<'stat' | 'readFile' | 'readDirectory', (uri: Uri) => Promise<never>> | undefined;

  constructor(
    private readonly extension: Extension,
    readonly options: WindowOptions,
  ) {
    const read = async (uri: Uri): Promise<string> => decode(await this.readFile(uri), this.documents.defaultEncoding);
    this.disk = options.sharedDisk ?? new Disk(this.clock, options.hasAwkwardDisk);
    this.documents = new Documents(this.clock, this.disk, read, options.hasAutoSave, options.sharedDisk !== undefined);
    this.activate();
  }

  async execute(command: string, ...args: unknown[]): Promise<unknown> {
    const [uri, second, third] = args as [Uri, never, never];
    const columnOf = (options?: number | { viewColumn?: number }): number | undefined =>
      typeof options === 'object' ? options.viewColumn : options;
    if (command === 'vscode.open') return this.tabs.open(new TabInputCustom(uri, DIAGRAM), columnOf(second));
    if (command === 'vscode.openWith')
      return this.clock.call(() => this.tabs.open(new TabInputCustom(uri, second), columnOf(third)));
    if (command === 'workbench.action.files.save') return this.clock.call(() => this.saveActive());
    if (command.startsWith('faultline.')) return this.commands.get(command)!(...(args as never[]));
    return undefined;
  }

  /** Runs the command that the manifest binds to Ctrl+S in a diagram, or else VS Code's own. */
  pressSave(): Promise<unknown> {
    const binding = KEYBINDINGS.find(({ key }) => key === 'ctrl+s');
    return this.execute(binding?.command ?? 'workbench.action.files.save');
  }

  async saveAs(tab: Tab, target: Uri): Promise<void> {
    const source = await this.documents.open(tab.input.uri);
    this.disk.write(target, '');
    const document = await this.documents.open(target);
    this.documents.edit(document, source.text);
    await this.clock.call(() => this.documents.save(document));
    if (source.isDirty) this.documents.revert(source);
    await this.clock.call(() => this.tabs.replace(tab, target));
  }

  /** VS Code can report a rename before or after it replaces the tabs. */
  async rename(file: Renamed, areTabsFirst = false): Promise<void> {
    this.disk.rename(file.oldUri, file.newUri);
    const document = this.documents.find(file.oldUri);
    if (document?.isDirty) this.documents.edit(await this.documents.open(file.newUri), document.text);
    if (!areTabsFirst) this.renamed.fire({ files: [file] });
    for (const tab of this.tabsOf(file.oldUri)) await this.clock.call(() => this.tabs.replace(tab, file.newUri));
    if (document) this.documents.close(document);
    if (areTabsFirst) await this.clock.call(() => this.renamed.fire({ files: [file] }));
  }

  async delete(uri: Uri): Promise<void> {
    this.disk.delete(uri);
    for (const tab of this.tabsOf(uri)) await this.tabs.close(tab);
    const document = this.documents.find(uri);
    if (document) this.documents.close(document);
    await this.clock.call(() => this.deleted.fire({ files: [uri] }));
  }

  /** VS Code closes a document some time after its last tab. */
  releaseDocuments(): void {
    for (const document of this.documents.all)
      if (!document.isDirty && !this.tabs.tabs.some(({ input }) => input.uri.toString() === document.uri.toString()))
        this.documents.close(document);
  }

  /** The tabs, the workspace state and the unsaved texts survive. */
  async reload(): Promise<void> {
    this.close();
    this.documents.all = this.documents.all.filter(({ isDirty }) => isDirty);
    this.activate();
    await this.tabs.updatePanels();
  }

  close(): void {
    Disposable.from(...this.subscriptions).dispose();
    for (const tab of this.tabs.tabs) tab.panel = undefined;
    const { opened, changed, saved, closed } = this.documents;
    for (const emitter of [opened, changed, saved, closed, this.tabs.changed, this.renamed]) emitter.dispose();
    for (const watcher of this.watchers.splice(0)) watcher.dispose();
    this.offers = [];
    this.clock.clear();
  }

  tabsOf(uri: Uri): Tab[] {
    return this.tabs.tabs.filter(({ file }) => file.toString() === uri.toString());
  }

  private answer(question: string, action: string | undefined): string | undefined {
    this.questions.push(question);
    return this.confirms ? action : undefined;
  }

  private saveActive(): void {
    const document = this.documents.find(this.tabs.activeTabGroup.activeTab!.input.uri)!;
    if (document.isDirty) this.documents.save(document);
  }

  private async applyEdit(edit: WorkspaceEdit): Promise<boolean> {
    await this.documents.replace(edit);
    for (const file of edit.renames) await this.rename(file);
    return true;
  }

  private async readFile(uri: Uri): Promise<Uint8Array> {
    if (uri.scheme === 'faultline') return this.bundled!.readFile(uri);
    if (uri.scheme === 'faultline-course') return Buffer.from('');
    if (uri.scheme !== EXTENSION.scheme) return fromStored(this.disk.read(uri));
    if (this.isOffline) throw new Error('Failed to fetch');
    if (uri.path === '/dist/gallery.json') return Buffer.from((galleryJson ??= JSON.stringify(bundledGallery())));
    return uri.path.startsWith('/dist/') ? Buffer.from('') : readFileSync(join(root, uri.path));
  }

  private activate(): void {
    const { state } = this;
    const memento = {
      keys: () => [...state.keys()],
      get: (key: string, fallback?: unknown) => (state.has(key) ? JSON.parse(state.get(key)!) : fallback),
      async update(key: string, value: unknown) {
        if (value === undefined) state.delete(key);
        else state.set(key, JSON.stringify(value));
      },
    };
    this.subscriptions = [];
    const { subscriptions } = this;
    const storage = { workspaceState: memento, globalState: memento, globalStorageUri: STORAGE };
    const context = { extensionUri: EXTENSION, subscriptions, ...storage };
    const vscode = {
      workspace: orInert(this.workspaceApi()),
      window: orInert(this.windowApi()),
      commands: {
        executeCommand: this.execute.bind(this),
        registerCommand: (name: string, run: () => unknown) => (this.commands.set(name, run), inert),
      },
      languages: orInert({
        registerInlayHintsProvider: (_: unknown, provider: FakeWindow['inlayHints']) => (
          (this.inlayHints = provider),
          inert
        ),
        createDiagnosticCollection: () =>
          orInert({
            set: ({ path }: Uri) => this.diagnosed.add(path),
            delete: ({ path }: Uri) => this.diagnosed.delete(path),
          }),
        match: ({ pattern }: { pattern?: string }, { uri }: TextDocument) => Number(matchesGlob(pattern ?? '', uri)),
      }),
      MarkdownString: class {
        constructor(public value: string) {}
        appendText(text: string): void {
          this.value += text;
        }
      },
      TreeItem: class {
        constructor(readonly label: unknown) {}
      },
    };
    this.extension.activate(context, vscode, this.clock);
  }

  private workspaceApi(): object {
    const { clock, disk, documents } = this;
    const folders = this.options.hasFolder ? [{ uri: Uri.file(FOLDER), name: 'work', index: 0 }] : undefined;
    const folderOf = (uri: Uri): object | undefined =>
      uri.scheme === 'file' && `${uri.path}/`.startsWith(`${FOLDER}/`) ? folders?.[0] : undefined;
    return {
      // User code runs only in a trusted workspace, and this window has no sandbox for it.
      isTrusted: false,
      workspaceFolders: folders,
      getWorkspaceFolder: folderOf,
      asRelativePath: (uri: Uri) => (folderOf(uri) ? posix.relative(FOLDER, uri.path) : uri.path),
      getConfiguration: () => ({
        get: (key: string, fallback?: unknown) => this.settings.get(key) ?? fallback,
        inspect: (key: string) => ({ globalValue: this.settings.get(key) }),
        update: (key: string, value: unknown) => clock.call(() => this.settings.set(key, value)),
      }),
      get textDocuments() {
        return documents.all;
      },
      openTextDocument: (uri: Uri, options?: { encoding: string }) =>
        clock.call(() => documents.open(uri, options?.encoding)),
      applyEdit: (edit: WorkspaceEdit) => clock.call(() => this.applyEdit(edit)),
      findFiles: (glob: string) =>
        clock.call(() => {
          this.searched.push(glob);
          const uris = [...disk.uris(), ...disk.appleDoubles().map(Uri.file)];
          return uris.filter((uri) => folderOf(uri) && matchesGlob(glob, uri));
        }),
      decode: async (bytes: Uint8Array, { encoding = documents.defaultEncoding }) => decode(bytes, encoding),
      encode: async (text: string, { encoding = documents.defaultEncoding }) => encode(text, encoding),
      registerFileSystemProvider: (scheme: string, provider: never) => {
        if (scheme === 'faultline') this.bundled = provider;
        return inert;
      },
      createFileSystemWatcher: (glob: string | RelativePattern) => {
        const subscriptions: Disposable[] = [];
        const on = (wanted: string) => (listener: (uri: Uri) => void) => {
          const each = disk.changed.event(
            ({ kind, uri }) => kind === wanted && matchesGlob(glob, uri) && listener(uri),
          );
          subscriptions.push(each);
          return each;
        };
        const watcher = new Disposable(() => Disposable.from(...subscriptions).dispose());
        this.watchers.push(watcher);
        return { ...watcher, onDidCreate: on('create'), onDidChange: on('change'), onDidDelete: on('delete') };
      },
      onDidChangeConfiguration: this.configurationChanged.event,
      onDidOpenTextDocument: documents.opened.event,
      onDidChangeTextDocument: documents.changed.event,
      onDidSaveTextDocument: documents.saved.event,
      onDidCloseTextDocument: documents.closed.event,
      onDidRenameFiles: this.renamed.event,
      onDidDeleteFiles: this.deleted.event,
      fs: {
        isWritableFileSystem: (scheme: string) => ({ file: true, faultline: false })[scheme],
        readFile: (uri: Uri) => clock.call(() => this.readFile(uri)),
        writeFile: (uri: Uri, bytes: Uint8Array) => {
          const write = (): Promise<void> => clock.call(() => disk.write(uri, toStored(bytes)));
          return this.notesWriteDelay && uri.path.endsWith('.notes.md') ? this.notesWriteDelay.then(write) : write();
        },
        createDirectory: () => clock.call(() => undefined),
        delete: (uri: Uri) => clock.call(() => disk.delete(uri)),
        stat: (uri: Uri) => clock.call(() => (uri.scheme === 'faultline' ? this.bundled!.stat(uri) : disk.stat(uri))),
        readDirectory: (uri: Uri) =>
          clock.call(() => {
            this.searched.push(uri.path);
            return uri.scheme === 'faultline' ? this.bundled!.readDirectory(uri) : disk.list(uri);
          }),
      },
    };
  }

  /** The user accepts every proposed value, selects the first item of a list, and ignores notifications. */
  private windowApi(): object {
    const { clock } = this;
    const alert = (message: string): Promise<void> => clock.call(() => void this.alerts.push(message));
    const report = (message: string, actions: unknown[], shown: string[]): Promise<unknown> => {
      this.reports.push(message);
      shown.push(exportDetails.trim().replaceAll('\n', ' '));
      const action = 'Add Diagrams';
      return new Promise(
        (resolve) => actions.includes(action) && this.offers.push({ action, select: () => resolve(action) }),
      );
    };
    const textEditor = (): object | undefined => this.textEditor;
    return {
      tabGroups: this.tabs,
      get activeTextEditor() {
        return textEditor();
      },
      visibleTextEditors: this.visibleEditors,
      onDidChangeVisibleTextEditors: this.editorsChanged.event,
      onDidChangeTextEditorSelection: this.selectionChanged.event,
      showErrorMessage: alert,
      showWarningMessage: (message: string, options?: { modal?: boolean }, ...actions: string[]) =>
        options?.modal === true
          ? clock.call(() => this.answer(message, actions[this.pickedButton]))
          : [options, ...actions].includes('Details')
            ? report(message, [options, ...actions], this.alerts)
            : alert(message),
      showInformationMessage: (message: string, action?: string, ...others: string[]) =>
        others.includes('Details')
          ? report(message, others, this.notices)
          : action === 'Undo' || action === 'Add Diagrams'
            ? new Promise((resolve) => this.offers.push({ action, select: () => resolve(action) }))
            : clock.call(() => void this.notices.push(message)),
      showInputBox: ({ value }: { value: string }) => clock.call(() => value),
      showQuickPick: (items: { label: string }[], options?: { title?: string; canPickMany?: boolean }) =>
        clock.call(() => (options?.canPickMany ? this.pickItems(items) : this.pickItem(items, options?.title))),
      createInputBox: () => (this.inputBox = new InputBox()),
      createQuickPick: () => createQuickPick(this),
      showSaveDialog: ({ defaultUri }: { defaultUri?: Uri }) =>
        clock.call(() => {
          if (defaultUri && posix.dirname(defaultUri.path) === '/')
            this.logged.push('A dialog proposes the root folder.');
          return Uri.file(`${CHOSEN_FOLDER}/${this.savedName ?? `saved-${++this.dialogs}.scenario.yaml`}`);
        }),
      showTextDocument: (target: Uri | TextDocument, options?: { viewColumn?: number }) =>
        clock.call(async () => {
          const document = await this.documents.open(target instanceof Uri ? target : target.uri);
          await this.tabs.open(new TabInputText(document.uri), options?.viewColumn);
          return { document };
        }),
      withProgress: (_: unknown, task: (progress: object, token: object) => unknown) =>
        task(inert, { isCancellationRequested: false, onCancellationRequested: inert }),
      createOutputChannel: () =>
        orInert({
          error: (error: unknown) => this.logged.push(error),
          replace: (text: string) => (exportDetails = text),
        }),
      createWebviewPanel: (viewType: string, title: string) => (this.htmlPanel = new HtmlPanel(viewType, title)),
      registerWebviewPanelSerializer: (
        viewType: string,
        serializer: { deserializeWebviewPanel(panel: HtmlPanel): void },
      ) => {
        if (this.htmlPanel?.viewType !== viewType) return inert;
        const restored = new HtmlPanel(viewType, this.htmlPanel.title);
        this.htmlPanel = restored;
        void clock.call(() => serializer.deserializeWebviewPanel(restored));
        return inert;
      },
      createTreeView: (id: string, { treeDataProvider }: { treeDataProvider: TreeProvider }) => {
        this.trees.set(id, treeDataProvider);
        this.commands.set(`${id}.focus`, () => (this.focusedTree = id));
        return orInert({ visible: this.options.showsTrees === true, onDidChangeVisibility: this.treeVisibility.event });
      },
      registerCustomEditorProvider: (
        viewType: string,
        provider: RecordingEditor & { resolveCustomTextEditor(): void },
      ) => {
        if ([RECORDING, 'faultline.trace', 'faultline.live'].includes(viewType))
          this.recordingEditors.set(viewType, provider);
        if (viewType === DIAGRAM) this.resolveEditor = provider.resolveCustomTextEditor.bind(provider);
        return inert;
      },
    };
  }
}
