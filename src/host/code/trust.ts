/** Decides where user code may run: only for a scenario in a folder of a trusted workspace. */
import { Disposable, workspace } from 'vscode';
import type { Uri } from 'vscode';
import type { BlockedStatus } from '../../rpc/protocol-status';

/** Returns the reason why the code of a scenario may not run, or undefined if it may. */
export function blockedReason(scenario: Uri): BlockedStatus['reason'] | undefined {
  if (workspace.getWorkspaceFolder(scenario) === undefined) return 'outside-workspace';
  return workspace.isTrusted ? undefined : 'restricted-mode';
}

/** Calls `listener` when `blockedReason` may have changed. VS Code restarts the extension if trust is revoked. */
export function onDidChangeTrust(listener: () => void): Disposable {
  return Disposable.from(workspace.onDidGrantWorkspaceTrust(listener), workspace.onDidChangeWorkspaceFolders(listener));
}
