/**
 * Notes in a run's side file, `NAME.notes.md`: finds the file, rereads it on every edit, and pins its notes to each
 * feed's run. For a bundled run, the file is in the workspace.
 *
 * The parser is loaded only once such a file exists.
 */
import { Disposable, FileSystemError, Uri, languages, workspace } from 'vscode';
import type { TextDocument } from 'vscode';
import { exists, nameOf, readText, watchFile } from '../files';
import type { PinnedNote } from '../../rpc/messages';
import type { SideFile } from '../../notes/own/side-file';
import { isBundled } from '../bundled-files';
import { DIAGNOSTIC_SOURCE, toDiagnostic } from './diagnostics';
import { newSignal } from '../signal';
import type { Signal } from '../signal';
import type { Feed, LiveRun } from '../view/feed';
import { nameInLink } from './run-address';
import { runName } from '../../notes/own/run-name';

export interface SideNotes extends Disposable {
  /**
   * Merges the side file's notes into the feed's runs until disposed. Calls `changed` when a finished run's notes
   * change.
   */
  follow(uri: Uri, feed: Feed, changed: () => void): Disposable;
}

interface FoundSide {
  readonly uri: Uri;
  readonly text: string;
  /** Whether the file belongs to the bundled scenario of the same name. Up to version 0.3, its copy wrote there too. */
  readonly isShared: boolean;
}

/** The one subscription that all views of a feed share. */
interface Follower {
  readonly changed: Signal<void>;
  readonly subscription: Disposable;
  views: number;
}

/** Each run's notes from `notes:`, to which the side file's notes are appended. */
const inlineNotes = new WeakMap<LiveRun, readonly PinnedNote[]>();

/** `reply-lost.scenario.yaml` → `reply-lost.notes.md` */
export function sideName(uri: Uri): string {
  return `${runName(uri.path)}.notes.md`;
}

/**
 * Returns the usual name first, then the one with the run's full file name, for runs that share a name. A bundled run
 * has a third name, which its copy does not read.
 */
export function sideFileNames(uri: Uri): readonly string[] {
  const names = [sideName(uri), `${nameOf(uri)}.notes.md`];
  return isBundled(uri) ? [...names, `${runName(uri.path)}.bundled.notes.md`] : names;
}

/** Returns the possible side files, in order. For a bundled run, there are candidates in each workspace folder. */
export function sideFileCandidates(uri: Uri): readonly Uri[] {
  const folders = isBundled(uri)
    ? (workspace.workspaceFolders ?? []).map((folder) => folder.uri)
    : [Uri.joinPath(uri, '..')];
  return sideFileNames(uri).flatMap((name) => folders.map((folder) => Uri.joinPath(folder, name)));
}

/**
 * Returns the run's side file with its current text, including unsaved edits, or undefined. Skips a file that belongs
 * to another run of the same name, except that the copy of a bundled scenario shares the notes on the original.
 */
export async function findSide(run: Uri, read = textOf): Promise<FoundSide | undefined> {
  let shared: FoundSide | undefined;
  for (const uri of sideFileCandidates(run)) {
    const text = await read(uri);
    if (text === undefined) continue;
    if (await belongsTo(uri, text, run)) return { uri, text, isShared: false };
    const { areNotesOfOriginal } = await import('../../notes/own/side-owner');
    if (areNotesOfOriginal(text, nameOf(run))) shared ??= { uri, text, isShared: true };
  }
  return shared;
}

/** Like `findSide`, but parses the file. */
export async function readSide(
  run: Uri,
  read = textOf,
): Promise<{ readonly uri: Uri; readonly file: SideFile } | undefined> {
  const found = await findSide(run, read);
  return found && { uri: found.uri, file: (await import('../../notes/own/side-file')).parseSideFile(found.text) };
}

/** Returns the first unused candidate in `folder` for a new side file. */
export async function freeSide(run: Uri, folder: Uri): Promise<Uri> {
  const candidates = sideFileCandidates(run).filter(
    (candidate) => Uri.joinPath(candidate, '..').toString() === folder.toString(),
  );
  // A scenario with the name of the bundled run would share a file with one of the other names.
  if (isBundled(run) && (await exists(Uri.joinPath(folder, nameOf(run))))) return candidates.at(-1)!;
  for (const candidate of candidates) if ((await textOf(candidate)) === undefined) return candidate;
  return candidates.at(-1)!;
}

async function belongsTo(candidate: Uri, text: string, run: Uri): Promise<boolean> {
  const { areNotesOf } = await import('../../notes/own/side-owner');
  const declared = areNotesOf(text, isBundled(run) ? nameInLink(run) : nameOf(run));
  if (declared !== undefined) return declared;
  // A file that names no owner belongs to the scenario of the same name, if there is one.
  const scenario = Uri.joinPath(candidate, '..', `${runName(run.path)}.scenario.yaml`);
  return scenario.toString() === run.toString() || !(await exists(scenario));
}

export function createSideNotes(onError: (error: unknown) => void): SideNotes {
  const diagnostics = languages.createDiagnosticCollection(`${DIAGNOSTIC_SOURCE}-notes`);
  const followers = new Map<Feed, Follower>();
  return {
    follow(uri, feed, onChanged) {
      const changed = followers.get(feed)?.changed ?? newSignal<void>();
      const follower = followers.get(feed) ?? { changed, subscription: watch(uri, feed, changed.fire), views: 0 };
      followers.set(feed, follower);
      follower.views += 1;
      const listener = changed.on(onChanged);
      return new Disposable(() => {
        listener.dispose();
        if (--follower.views > 0) return;
        followers.delete(feed);
        follower.subscription.dispose();
      });
    },
    dispose: () => diagnostics.dispose(),
  };

  function watch(uri: Uri, feed: Feed, changed: () => void): Disposable {
    let disposed = false;
    let generation = 0;
    const refresh = (): void => {
      const current = ++generation;
      read(uri, feed, () => !disposed && current === generation, changed).catch(onError);
    };
    const candidates = sideFileCandidates(uri);
    const isCandidate = (other: Uri): boolean =>
      candidates.some((candidate) => candidate.toString() === other.toString());
    let lastFinished: LiveRun | undefined;
    const subscriptions: { dispose(): void }[] = [
      feed.changed(() => {
        if (feed.run?.over !== true || feed.run === lastFinished) return;
        lastFinished = feed.run;
        refresh();
      }),
      workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length > 0 && isCandidate(document.uri)) refresh();
      }),
      ...candidates.map((candidate) => watchFile(candidate, refresh)),
      workspace.onDidRenameFiles(refresh),
    ];
    refresh();
    return new Disposable(() => {
      disposed = true;
      for (const each of subscriptions) each.dispose();
    });
  }

  async function read(uri: Uri, feed: Feed, isCurrent: () => boolean, changed: () => void): Promise<void> {
    const side = await readSide(uri);
    const { run } = feed;
    if (!isCurrent() || run?.over !== true || run.compared !== undefined) return;
    const before = inlineNotes.get(run);
    if (side === undefined && before === undefined) return;
    const first = before ?? run.notes;
    inlineNotes.set(run, first);
    const notes: PinnedNote[] = [];
    if (side !== undefined) {
      const { pinSideNote } = await import('../../notes/own/pins');
      notes.push(...side.file.notes.map((note) => pinSideNote(note, run.trace)));
      if (!isCurrent()) return;
      diagnostics.set(
        side.uri,
        side.file.problems.map((problem) => toDiagnostic(problem)),
      );
    }
    const all = [...first, ...notes];
    if (JSON.stringify(all) === JSON.stringify(run.notes)) return;
    run.notes = all;
    changed();
  }
}

/** Returns the text of the open document, or else of the file. */
async function textOf(uri: Uri): Promise<string | undefined> {
  return openDocument(uri)?.getText() ?? savedTextOf(uri);
}

/**
 * Like `textOf`, for a one-time read such as an export. A document without unsaved edits is stale from a change on disk
 * until VS Code's watcher reports it, so the file is read instead.
 */
export async function latestTextOf(uri: Uri): Promise<string | undefined> {
  const open = openDocument(uri);
  return open?.isDirty === true ? open.getText() : savedTextOf(uri);
}

function openDocument(uri: Uri): TextDocument | undefined {
  return workspace.textDocuments.find((document) => document.uri.toString() === uri.toString() && !document.isClosed);
}

async function savedTextOf(uri: Uri): Promise<string | undefined> {
  try {
    return await readText(uri);
  } catch (error) {
    if (error instanceof FileSystemError) return undefined;
    throw error;
  }
}
