/** The private files and Git's ignore rules in the editor. */
import { Uri, workspace } from 'vscode';
import { nodeGit } from '../../workspace/git/git';
import type { PublishHost } from '../../workspace/git/ignore-rules';
import { createPublishRule } from '../../workspace/publish/publish-rule';
import type { PublishRule } from '../../workspace/publish/publish-rule';
import type { Host } from '../host';
import { addressOfUri, uriAt } from './notes-index';
import { workspaceDisk } from './workspace-disk';

/** The checked file need not exist. */
type FileCheck = (file: Uri) => Promise<boolean>;
/** Resolves to whether a file is private, but would not be after a move or a copy to `target`. */
type ExposureCheck = (file: Uri, target: Uri) => Promise<boolean>;

export async function createExposureCheck(host: Host): Promise<ExposureCheck> {
  const isPrivate = await createPrivacyCheck(host);
  return async (file, target) => (await isPrivate(file)) && !(await isPrivate(target));
}

/** Checks whether a file is private, so that exports omit it. */
export async function createPrivacyCheck(host: Host): Promise<FileCheck> {
  const rule = await workspaceRule(host);
  return async (file) => (await rule.exclusionOf(addressOfUri(file)))?.isPrivate === true;
}

/** Checks whether Git ignores a file, so that private text may be written to it. */
export async function createIgnoreCheck(host: Host): Promise<FileCheck> {
  const rule = await workspaceRule(host);
  return (file) => rule.isIgnoredByGit(addressOfUri(file));
}

function workspaceRule(host: Host): Promise<PublishRule> {
  const folders = (workspace.workspaceFolders ?? []).map(({ uri }) => folderKeyOf(uri));
  return createPublishRule(publishHost(host), { named: [], workspace: folders });
}

export function folderKeyOf(uri: Uri): string {
  return addressOfUri(uri).replace(/\/?$/, '/');
}

export function publishHost({ localFiles }: Host): PublishHost {
  const system = localFiles?.gitSystem?.();
  // Git does not run in Restricted Mode, but its default ignore file still applies.
  const pathOf = (address: string): string | undefined =>
    workspace.isTrusted && address.startsWith('file:') ? uriAt(address).fsPath : undefined;
  return {
    disk: workspaceDisk(localFiles),
    git: system && nodeGit(system, pathOf),
    addressOf: (path) => addressOfUri(Uri.file(path)),
    displayed: (address) => workspace.asRelativePath(uriAt(address)).replaceAll('\\', '/'),
  };
}
