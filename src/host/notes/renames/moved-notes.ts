/** Keeps each notes file with the run that it had before files were moved. */
import { Uri } from 'vscode';
import { foldedPath } from '../../../base/files/file-names';
import { createOwnerRule, mayName } from '../../../notes/user/notes-owner';
import type { OwnerRule, WorkspaceFiles } from '../../../notes/user/notes-owner';
import { BUNDLED_PREFIX, storedRunTitle, titleLink, withTitleLink } from '../../../notes/user/notes-title';
import { folderOf, runName } from '../../../notes/user/run-name';
import { areSiblings } from '../../documents/create-scenario';
import { adjacentNotesFiles, allNotesFiles, readNotesFiles } from '../../documents/notes-files';
import type { NotesFile } from '../../documents/notes-files';
import { addressOfUri, notesIndex, uriAt } from '../../documents/notes-index';
import { authorOf, freeNotesFile, linkToRun } from '../../documents/notes-target';
import { createExposureCheck } from '../../documents/ignored-files';
import { mapConcurrently, movedTo, nameOf, uriBefore } from '../../files';
import type { Renamed } from '../../files';
import type { Host } from '../../host';
import { isSameUri } from '../../uris';
import { writeDerived } from '../../documents/encoding-guard';

export interface MovedNotesFile extends Renamed {
  /** The link that its title needs now, if it needs one. */
  readonly link: string | undefined;
}

/** Renames the notes files of moved runs. Resolves to the notes files that the moves affect. */
export async function moveNotesFiles(
  host: Host,
  moves: readonly Renamed[],
  rename: (move: Renamed) => Promise<boolean>,
): Promise<MovedNotesFile[]> {
  notesIndex().invalidate();
  const now = await notesIndex().workspaceFiles();
  const [ownerNow, ownerBefore] = [createOwnerRule(now), ruleBefore(now, moves)];
  const files = await allNotesFiles(ownerBefore);
  // The index has no file outside the workspace.
  const nearby = await mapConcurrently(moves, async ({ oldUri, newUri }) => [
    newUri,
    ...(await adjacentNotesFiles(oldUri)),
  ]);
  const others = nearby.flat().filter((uri) => !files.some((file) => isSameUri(file.uri, uri)));
  const wouldExpose = await createExposureCheck(host);
  const affected: MovedNotesFile[] = [];
  for (const file of [...files, ...(await readNotesFiles(others, ownerBefore))]) {
    if (file.runs.length === 0) continue;
    const [oldUri, oldRun] = [uriBefore(file.uri, moves), uriAt(file.runs[0]!)];
    const run = movedTo(oldRun, moves) ?? oldRun;
    const target = isSameUri(oldUri, file.uri) ? await followedUri(file, oldRun, run) : undefined;
    const canFollow = target !== undefined && !(await wouldExpose(file.uri, target));
    const newUri = canFollow && (await rename({ oldUri, newUri: target })) ? target : file.uri;
    const link = titleLink(file.source);
    const { runs } = await ownerNow(addressOfUri(newUri), link, storedRunTitle(file.source));
    if (link?.startsWith(BUNDLED_PREFIX)) await copyToFormerSharer(file, runs, moves);
    const isLost = runs[0] !== addressOfUri(run);
    if (isLost || run !== oldRun || !isSameUri(oldUri, newUri))
      affected.push({ oldUri, newUri, link: isLost || link !== undefined ? linkToRun(newUri, run) : undefined });
  }
  return affected;
}

/** A file that is named after its run gets the new name, and an adjacent one also the new folder. */
async function followedUri(file: NotesFile, oldRun: Uri, run: Uri): Promise<Uri | undefined> {
  if (!mayName(file.uri.path, undefined, oldRun.path)) return undefined;
  const neighbour = areSiblings(file.uri, oldRun) ? run : file.uri;
  // On Windows and macOS, the notes file itself occupies its name in another case.
  const hasSameName = foldedPath(runName(run.path)) === foldedPath(runName(oldRun.path));
  if (areSiblings(file.uri, neighbour) && hasSameName) return undefined;
  return freeNotesFile(Uri.joinPath(neighbour, '..'), run, authorOf(file) ?? '');
}

/** A copy from version 0.3 shares the file of its bundled original only while both are adjacent and have one name. */
async function copyToFormerSharer(
  file: NotesFile,
  runsNow: readonly string[],
  moves: readonly Renamed[],
): Promise<void> {
  for (const sharer of file.runs.slice(1).map(uriAt)) {
    const run = movedTo(sharer, moves) ?? sharer;
    if (runsNow.includes(addressOfUri(run))) continue;
    const target = await freeNotesFile(Uri.joinPath(run, '..'), run, '');
    await writeDerived(target, withTitleLink(file.source, linkToRun(target, run)), file.uri);
    notesIndex().update(target);
  }
}

/** Returns the rule for the workspace as it was before the moves. It takes the current address of a notes file. */
function ruleBefore(now: WorkspaceFiles, moves: readonly Renamed[]): OwnerRule {
  const [oldUris, newUris] = [moves.map(({ oldUri }) => oldUri), moves.map(({ newUri }) => newUri)];
  const before = (address: string): string => addressOfUri(uriBefore(uriAt(address), moves));
  const ownerOf = createOwnerRule({
    ...now,
    titleOf: async (run) => now.titleOf?.(addressOfUri(movedTo(uriAt(run), moves) ?? uriAt(run))),
    async namesIn(folder) {
      const namesOf = (uris: Uri[]): string[] =>
        uris.filter((uri) => folderOf(addressOfUri(uri)) === folder).map(nameOf);
      const moved = movedTo(uriAt(folder), moves);
      const names = await now.namesIn(moved ? `${addressOfUri(moved)}/` : folder);
      const added = new Set(namesOf(newUris));
      return [...names.filter((name) => !added.has(name)), ...namesOf(oldUris)];
    },
    async filesNamed(name) {
      const files = new Set([...(await now.filesNamed(name)).map(before), ...oldUris.map(addressOfUri)]);
      return [...files].filter((file) => foldedPath(file).endsWith(foldedPath(`/${name}`)));
    },
  });
  return (file, link, title) => ownerOf(before(file), link, title);
}
