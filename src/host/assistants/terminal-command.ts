/**
 * Puts the `faultline` command on the path of VS Code's terminals. Needs the Node host.
 *
 * This is the reason for `onStartupFinished`: VS Code stores these variables per workspace, so a new folder has none,
 * and after an update the launcher names the folder of the previous version.
 */
import { Disposable, Uri, workspace } from 'vscode';
import type { ExtensionContext } from 'vscode';
import { readText } from '../files';
import { writeVerified } from '../write-file';
import { launchersFor } from './launchers';

const SETTING = 'faultline.terminal.command';

/** The parts of Node that this needs. */
export interface NodeSystem {
  readonly platform: string;
  readonly execPath: string;
  readonly env: { readonly [name: string]: string | undefined };
  chmod(path: string, mode: number): Promise<void>;
}

export interface TerminalCommand extends Disposable {
  /** Resolves to the launcher's path, or to undefined if the command is turned off or the workspace is not trusted. */
  path(): Promise<string | undefined>;
}

export function registerTerminalCommand(
  { environmentVariableCollection: variables, extensionUri, globalStorageUri }: ExtensionContext,
  system: NodeSystem,
  onError: (error: unknown) => void,
): TerminalCommand {
  // The storage has a scheme of its own on the desktop, but is always on the extension host's disk.
  const folder = Uri.file(Uri.joinPath(globalStorageUri, 'bin').fsPath);
  let installed: Promise<string | undefined> = Promise.resolve(undefined);
  const update = (): void => {
    installed = installed.then(install).catch((error: unknown) => void onError(String(error)));
  };
  update();
  const subscriptions = Disposable.from(
    workspace.onDidGrantWorkspaceTrust(update),
    workspace.onDidChangeConfiguration((change) => change.affectsConfiguration(SETTING) && update()),
  );
  return { path: () => installed, dispose: () => void subscriptions.dispose() };

  async function install(): Promise<string | undefined> {
    // The command line runs a user's protocol without asking, so it needs a trusted workspace.
    if (!workspace.isTrusted || workspace.getConfiguration().get(SETTING) === false) return void variables.clear();
    const paths = { node: system.execPath, cli: Uri.joinPath(extensionUri, 'dist', 'cli.js').fsPath };
    const launchers = launchersFor(system.platform, paths, system.env);
    for (const { name, text } of launchers) {
      const file = Uri.joinPath(folder, name);
      if ((await readText(file).catch(() => '')) !== text) await writeVerified(file, text);
      await system.chmod(file.fsPath, 0o755);
    }
    variables.description = 'Adds the `faultline` command.';
    variables.append('PATH', `${system.platform === 'win32' ? ';' : ':'}${folder.fsPath}`);
    const command = Uri.joinPath(folder, launchers[0]!.name).fsPath;
    // A login shell on Debian resets `PATH`.
    variables.replace('FAULTLINE_COMMAND', command);
    return command;
  }
}
