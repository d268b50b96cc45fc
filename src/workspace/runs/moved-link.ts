/** Resolves a document's link to a run, which may have moved. Only published scenarios are candidates. */
import { foldedPath } from '../../base/files/file-names';
import { findMovedRun, foundText, notFoundText } from '../../base/files/moved-file';
import { baseName } from '../../base/files/relative-path';
import { BUNDLED_PREFIX } from '../../notes/user/notes-title';
import type { Environment } from '../environment';
import { PageError } from '../page-error';

/** Resolves to the address as it is written if there is no candidate, so that its reader reports the missing file. */
export async function linkedRun(
  { environment, warnings }: { readonly environment: Environment; readonly warnings: string[] },
  path: string,
  from: string,
): Promise<string> {
  const address = environment.linked(path, from);
  if (path.startsWith(BUNDLED_PREFIX) || (await environment.exists(address))) return address;
  const workspace = await environment.workspace?.();
  if (workspace === undefined) return address;

  const name = foldedPath(baseName(path));
  const namesakes = workspace.scenarios.flatMap(({ key }) => (foldedPath(baseName(key)) === name ? key : []));
  if (namesakes.length === 0) return address;
  const move = findMovedRun(await workspace.keyOf(address), namesakes, workspace.notesEvidence);
  if (move.found === undefined) throw new PageError(`${path} ${notFoundText(move, workspace.pathOf)}`);
  const warning = `${environment.nameOf(from)}: ${foundText(path, workspace.pathOf(move.found))}.`;
  if (!warnings.includes(warning)) warnings.push(warning);
  return workspace.addressOf(move.found);
}
