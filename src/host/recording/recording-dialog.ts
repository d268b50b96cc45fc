/** The dialog that saves a trace with all its recorded values. */
import { Uri, window, workspace } from 'vscode';
import type { SaveDialogOptions } from 'vscode';
import { ensureIgnored, privateVariantFolder } from '../documents/private-folder';
import { exists } from '../files';
import type { Host } from '../host';
import { saveFolder, unusedFile } from '../save-location';
import { isSameUri } from '../uris';

/**
 * Proposes a folder that Git ignores, because recorded values can be private. Proposes an unused name, because a trace
 * that replaces another one would get its notes.
 */
export async function promptRecordingFile(
  host: Host,
  name: string,
  options: Omit<SaveDialogOptions, 'defaultUri'>,
): Promise<Uri | undefined> {
  const usual = saveFolder(host);
  const privateFolder = usual && (await privateVariantFolder(host, usual));
  const folder = privateFolder ?? usual;
  // A native dialog ignores a proposed folder that does not exist.
  const isNew = privateFolder !== undefined && !(await exists(privateFolder));
  if (isNew) await workspace.fs.createDirectory(privateFolder).then(undefined, () => {});
  const target = await window.showSaveDialog({
    ...options,
    ...(folder && { defaultUri: await unusedFile(folder, name) }),
  });
  const isPrivate = target && privateFolder && isSameUri(Uri.joinPath(target, '..'), privateFolder);
  if (isPrivate) await ensureIgnored(host, target);
  else if (isNew) await workspace.fs.delete(privateFolder, { recursive: false }).then(undefined, () => {});
  return target;
}
