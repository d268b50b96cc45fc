/** Keeps the readers' notes and the variants of each open run up to date. The lookup starts when the run has finished. */
import { Disposable, RelativePattern, Uri, languages, window, workspace } from 'vscode';
import { isBundled } from '../../bundled-files';
import { DIAGNOSTIC_SOURCE, toDiagnostic } from '../../documents/diagnostics';
import type { ReaderNotes } from '../../host';
import { newSignal } from '../../signal';
import type { Signal } from '../../signal';
import { ownersOfNotes, untilReplaced } from '../../view/feed';
import type { Feed, LiveRun } from '../../view/feed';
import { notesIndex } from '../../documents/notes-index';
import { ignoreRulesChanged, withPrivateMarks } from '../../documents/private-notes';
import { togetherNotesOf, withoutOtherParts } from '../../../trace/file-parts';

/** The one subscription that all views of a feed share. */
interface Follower {
  readonly changed: Signal<void>;
  readonly subscription: Disposable;
  views: number;
}

export function createReaderNotes(onError: (error: unknown) => void): ReaderNotes {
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
    let isDisposed = false;
    let isQueued = false;
    let queue = Promise.resolve();
    let isListQueued = false;
    let listQueue = Promise.resolve();
    let lastFinished: LiveRun | undefined;
    let diagnosed: readonly Uri[] = [];
    let warned: readonly string[] = [];
    const subscription = Disposable.from(
      feed.changed(onRun),
      notesIndex().onChange(refresh),
      ignoreRulesChanged.on(refresh),
      // Watchers do not follow symbolic links.
      window.onDidChangeWindowState(({ focused }) => focused && refresh()),
      ...watchOutsideWorkspace(uri, refresh),
    );
    onRun();
    return new Disposable(() => {
      isDisposed = true;
      subscription.dispose();
    });

    function onRun(): void {
      if (feed.run?.over !== true || feed.run === lastFinished) return;
      // The first complete lookup reads every notes file of the workspace.
      if (lastFinished === undefined && feed.run.info.isWhatIf !== true)
        queue = queue.then(() => read('quick')).catch(onError);
      lastFinished = feed.run;
      refresh();
    }

    function refresh(): void {
      if (isQueued) return;
      isQueued = true;
      queue = queue
        .then(() => {
          isQueued = false;
          return read();
        })
        .then(refreshVariants)
        .catch(onError);
    }

    /** The list needs all notes files of the workspace, so the next lookup of the notes does not wait for it. */
    function refreshVariants(): void {
      if (isListQueued) return;
      isListQueued = true;
      listQueue = listQueue.then(listVariants).catch(onError);
    }

    async function read(mode?: 'quick'): Promise<void> {
      const { run } = feed;
      if (run?.over !== true || run.compared !== undefined) return;
      const { notesFilesOfAll, omissionWarningsOf } = await import('../../documents/notes-files');
      const equal = run.info.isWhatIf ? await findEqualVariants(run) : [];
      const files = await withPrivateMarks(await notesFilesOfAll(ownersOfNotes(uri, { equalVariants: equal }), mode));
      const warnings = await omissionWarningsOf(uri, files);
      const { pinReaderNotes } = await import('../../../workspace/runs/reader-notes');
      if (isDisposed || feed.run !== run) return;
      run.equalVariants = equal;
      for (const warning of warnings) if (!warned.includes(warning)) void window.showWarningMessage(warning);
      warned = warnings;
      for (const each of diagnosed) diagnostics.delete(each);
      for (const file of files)
        diagnostics.set(
          file.uri,
          file.problems.map((problem) => toDiagnostic(problem)),
        );
      diagnosed = files.map((file) => file.uri);
      const inline = run.notes.filter(({ isInNotesFile }) => isInNotesFile !== true);
      const written = files.flatMap(({ notes }) => notes);
      const pinned = pinReaderNotes(written, run.trace, inline);
      const all = [...inline, ...withoutOtherParts(pinned, run.trace)];
      const together = togetherNotesOf(pinned, run.trace);
      if (JSON.stringify([all, together]) === JSON.stringify([run.notes, run.togetherNotes])) return;
      run.notes = all;
      run.togetherNotes = together;
      changed();
    }

    async function findEqualVariants(run: LiveRun): Promise<Uri[]> {
      const { equalVariants } = await import('../../scenario/what-if/equal-variants');
      return equalVariants(uri, run, untilReplaced(feed, run));
    }

    async function listVariants(): Promise<void> {
      isListQueued = false;
      const { run } = feed;
      if (run?.over !== true || run.compared !== undefined) return;
      const variants = await (await import('./variant-list')).variantListOf(uri, run);
      if (isDisposed || feed.run !== run || JSON.stringify(variants) === JSON.stringify(run.variants)) return;
      run.variants = variants;
      changed();
    }
  }
}

/** Watches the notes files beside a run that the index does not cover. */
function watchOutsideWorkspace(run: Uri, changed: () => void): Disposable[] {
  if (isBundled(run) || workspace.getWorkspaceFolder(run) !== undefined) return [];
  const watcher = workspace.createFileSystemWatcher(new RelativePattern(Uri.joinPath(run, '..'), '*.notes.md'));
  return [watcher, watcher.onDidChange(changed), watcher.onDidCreate(changed), watcher.onDidDelete(changed)];
}
