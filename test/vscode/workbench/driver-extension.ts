/**
 * A test-only extension that is installed next to Faultline. It connects to the test process and executes its requests
 * in the extension host, so a test can set up a window without typing into Quick Open and can await the result.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import * as vscode from 'vscode';

const methods = {
  async execute(command: string, ...args: unknown[]): Promise<void> {
    await vscode.commands.executeCommand(command, ...args);
  },
  async open(path: string, viewType?: string): Promise<void> {
    if (viewType) await vscode.commands.executeCommand('vscode.openWith', workspaceUri(path), viewType);
    else await vscode.commands.executeCommand('vscode.open', workspaceUri(path), { preview: false });
  },
  async writeFile(path: string, text: string): Promise<void> {
    await vscode.workspace.fs.writeFile(workspaceUri(path), Buffer.from(text));
  },
  async configure(key: string, value?: unknown): Promise<void> {
    await vscode.workspace.getConfiguration().update(key, value, vscode.ConfigurationTarget.Global);
  },
  /** The file watcher of a window starts late and has no ready event, so this writes a file until it is reported. */
  async waitForFileWatcher(): Promise<void> {
    // A new name each time, because events of an earlier probe may still arrive.
    const name = `watcher-${randomUUID()}.probe`;
    const probe = workspaceUri(name).fsPath;
    const watcher = vscode.workspace.createFileSystemWatcher(`**/${name}`);
    const timer = setInterval(() => writeFileSync(probe, ''), 250);
    await new Promise((resolve) => [watcher.onDidCreate(resolve), watcher.onDidChange(resolve)]);
    clearInterval(timer);
    watcher.dispose();
    rmSync(probe);
  },
  /** Closes all editors without saving, and everything else that a test may have opened. */
  async reset(): Promise<void> {
    const tabs = (): vscode.Tab[] => vscode.window.tabGroups.all.flatMap((group) => group.tabs);
    await methods.execute('workbench.action.closeQuickOpen');
    await vscode.window.tabGroups.close(tabs().filter((tab) => !tab.isDirty));
    for (let dirty = tabs().length; dirty > 0; dirty--)
      await methods.execute('workbench.action.revertAndCloseActiveEditor');
    for (const command of ['closeAllGroups', 'closePanel', 'closeSidebar'])
      await methods.execute(`workbench.action.${command}`);
    await methods.execute('notifications.clearAll');
  },
};

export type DriverMethods = typeof methods;

/** Requests and responses are lines of JSON. */
export interface DriverRequest {
  readonly id: number;
  readonly method: keyof DriverMethods;
  readonly args: readonly unknown[];
}

export interface DriverResponse {
  readonly id: number;
  readonly error?: string;
}

/** Shows one word. The benchmarks use it as the time that VS Code itself takes to open a custom editor. */
const emptyEditor: vscode.CustomTextEditorProvider = {
  resolveCustomTextEditor(_document, { webview }) {
    webview.options = { enableScripts: true };
    webview.html = `<!DOCTYPE html><meta http-equiv="Content-Security-Policy" content="default-src 'none'"><p id="empty-editor">Empty</p>`;
  },
};

export async function activate(context: vscode.ExtensionContext): Promise<void> {
  context.subscriptions.push(vscode.window.registerCustomEditorProvider('driver.empty', emptyEditor));
  // The connection signals that the window is ready, so Faultline must be active first.
  await vscode.extensions.getExtension('faultline.faultline')!.activate();
  const socket = connect(Number(readFileSync(context.asAbsolutePath('port'), 'utf8')), '127.0.0.1').setNoDelay();
  const respond = (response: DriverResponse): void => void socket.write(`${JSON.stringify(response)}\n`);
  createInterface(socket).on('line', (line) => {
    const { id, method, args } = JSON.parse(line) as DriverRequest;
    (methods[method] as (...values: readonly unknown[]) => Promise<void>)(...args).then(
      () => respond({ id }),
      (error: unknown) => respond({ id, error: String(error) }),
    );
  });
}

function workspaceUri(path: string): vscode.Uri {
  return vscode.Uri.joinPath(vscode.workspace.workspaceFolders![0]!.uri, path);
}
