/** The publish rule in the editor. */
import { Uri, window, workspace } from 'vscode';
import { createPublication, withPrivateMarks } from '../../workspace/publish/publication';
import type { Publication } from '../../workspace/publish/publication';
import { pinReaderNotes } from '../../workspace/runs/reader-notes';
import type { ReaderNote } from '../../notes/user/notes-file';
import { sharedNotes } from '../../notes/user/shared-notes';
import type { PinnedNote } from '../../rpc/messages';
import { isBundled } from '../bundled-files';
import { notesFilesOfAll } from '../documents/notes-files';
import { addressOfUri, notesIndex } from '../documents/notes-index';
import { folderKeyOf, publishHost } from '../documents/ignored-files';
import { loadExtendedFiles } from '../documents/extended-files';
import { LIVE_SCHEME } from '../documents/live-scheme';
import { isPrivateFile } from '../documents/private-notes';
import { isFolder, latestTextOf } from '../files';
import type { Host } from '../host';
import { ownersOfNotes } from '../view/feed';
import type { LiveRun } from '../view/feed';
import { remarksText } from './remarks';
import { withoutOtherParts } from '../../trace/file-parts';

const PRIVATE_BASE = 'The notes of the scenario are omitted, because it extends a private file.';

/** As on the command line, the workspace of a named file outside the workspace folders is its own folder. */
export async function openPublication(host: Host, uris: readonly Uri[]): Promise<Publication> {
  const folders = (workspace.workspaceFolders ?? []).map(({ uri }) => uri);
  const named: string[] = [];
  for (const uri of uris.filter((each) => !isBundled(each))) {
    if (await isFolder(uri)) {
      named.push(folderKeyOf(uri));
      continue;
    }
    named.push(await keyOf(uri));
    const hasFolder = uri.path.startsWith('/') && uri.scheme !== LIVE_SCHEME;
    if (hasFolder && workspace.getWorkspaceFolder(uri) === undefined) folders.push(Uri.joinPath(uri, '..'));
  }
  return createPublication(publishHost(host), { named, workspace: folders.map(folderKeyOf) });
}

/** Resolves to the address of a file in a publication. */
export async function keyOf(uri: Uri): Promise<string> {
  return addressOfUri(await notesIndex().respelled(uri));
}

/** `storedNotes` are used, because the editor may show a note from its copy in an ignored file. */
export async function publishedReaderNotes(publication: Publication, runs: readonly Uri[]): Promise<ReaderNote[]> {
  const files = await notesFilesOfAll(runs);
  return publication.notesIn(
    files.map(({ address, storedNotes, guess, source }) => ({ address, notes: storedNotes, guess, source })),
  );
}

/** Resolves to the notes of a run's own file, and those of its published notes files. */
export async function publishedNotes(
  publication: Publication,
  uri: Uri,
  run: Pick<LiveRun, 'trace' | 'notes' | 'equalVariants'>,
): Promise<PinnedNote[]> {
  const inline = run.notes.filter(({ isInNotesFile }) => isInNotesFile !== true);
  const written = await publishedReaderNotes(publication, ownersOfNotes(uri, run));
  const marked = await withPrivateMarks(publication, await keyOf(uri), inline);
  return [...marked, ...pinReaderNotes(written, run.trace, inline)];
}

/** Resolves to the notes that are not private, for a recipient to whom the user has named no file. */
export async function publicNotes(host: Host, uri: Uri, run: LiveRun): Promise<PinnedNote[]> {
  if (run.notes.length === 0) return [];
  const isPrivateRun = await hasPrivateFile([uri, ...(await basesOf(uri, run))]);
  const notes = withoutOtherParts(await publishedNotes(await openPublication(host, [uri]), uri, run), run.trace);
  return notes.filter(({ isPrivate, isInNotesFile }) => (isInNotesFile ? isPrivate !== true : !isPrivateRun));
}

async function hasPrivateFile(files: readonly Uri[]): Promise<boolean> {
  return (await Promise.all(files.filter((file) => !isBundled(file)).map(isPrivateFile))).includes(true);
}

async function basesOf(uri: Uri, { scenario }: LiveRun): Promise<readonly Uri[]> {
  const text = scenario?.extended?.length ? await latestTextOf(uri) : undefined;
  return text === undefined ? [] : ((await loadExtendedFiles(uri, text))?.uris ?? []);
}

/** Resolves to the notes of a saved or copied picture, and warns of the omitted ones. */
export async function pictureNotes(host: Host, uri: Uri, run: LiveRun): Promise<readonly PinnedNote[]> {
  const publication = await openPublication(host, [uri]);
  const all = await publishedNotes(publication, uri, run);
  // The user has named only the scenario, and its notes include those of its bases.
  const hasPrivateBase = (await hasPrivateFile(await basesOf(uri, run))) && !(await hasPrivateFile([uri]));
  const notes = hasPrivateBase ? all.filter(({ isInNotesFile }) => isInNotesFile) : all;
  const warning = remarksText([], [...(notes.length < all.length ? [PRIVATE_BASE] : []), ...publication.warnings()]);
  if (warning !== '') void window.showWarningMessage(warning);
  return sharedNotes(withoutOtherParts(notes, run.trace), run.trace);
}
