/** Locates the frames of live problems in the workspace, and records when its source files change on disk. */
import { Disposable, workspace } from 'vscode';
import type { Uri } from 'vscode';
import { firstWhere } from '../../base/structures/binary-search';
import { newSignal } from '../signal';
import { isSameUri } from '../uris';
import type { Sources } from './live-problems';

interface WorkspaceSources extends Sources, Disposable {
  /** Starts to record changes, unless it has already. */
  watch(): void;
}

const SOURCE_FILE =
  /\.(?:[cm]?[jt]sx?|vue|svelte|astro|py|java|kts?|scala|groovy|clj|go|cs|cshtml|razor|fs|vb|rb|erb|php|rs|exs?|erl|swift|dart|c|cc|cpp|h|hpp|lua|sql|prisma|graphql)$/i;
/** A restart often writes to these folders, although no source has changed. */
const GENERATED_FOLDER = /(?:^|\/)(?:node_modules|site-packages|\.[^/]+|dist|build|out|target|obj|coverage)\//;
const MAX_EDITS = 100_000;

export function createWorkspaceSources(): WorkspaceSources {
  const changed = newSignal<'edited' | 'moved'>();
  /** The changes, in the order of their times. */
  const edits: { readonly ms: number; readonly uri: Uri }[] = [];
  const countBefore = (ms: number): number => firstWhere(0, edits.length, (n) => edits[n]!.ms >= ms);
  let watching: Disposable | undefined;

  function record(uri: Uri, ms: number): boolean {
    const at = countBefore(ms);
    if (edits.slice(at, countBefore(ms + 1)).some((edit) => isSameUri(edit.uri, uri))) return false;
    edits.splice(at, 0, { ms, uri });
    if (edits.length > MAX_EDITS) edits.shift();
    return true;
  }

  async function inspect(uri: Uri): Promise<void> {
    const stat = await workspace.fs.stat(uri).then(undefined, () => undefined);
    if (stat !== undefined && record(uri, stat.mtime)) changed.fire('edited');
  }

  function onChange(uri: Uri, change: 'edited' | 'moved'): void {
    if (!SOURCE_FILE.test(uri.path) || GENERATED_FOLDER.test(workspace.asRelativePath(uri, false))) return;
    record(uri, Date.now());
    changed.fire(change);
    // The event may arrive after the program has reloaded the file and responded.
    void inspect(uri);
  }

  return {
    changed: changed.on,
    inspect: (files) => files.forEach((uri) => void inspect(uri)),
    async locate(recorded) {
      const frame = await (await import('../recording/source-search/application-frame')).applicationFrame(recorded);
      // A source map can give the frame of a library a path that looks like the application's.
      return frame?.isMatch === true || workspace.workspaceFolders === undefined ? frame : undefined;
    },
    lastEditBefore(ms, files) {
      let at = countBefore(ms) - 1;
      while (at >= 0 && files?.some((file) => isSameUri(file, edits[at]!.uri)) === false) at--;
      return edits[at]?.ms ?? -Infinity;
    },
    watch() {
      if (watching !== undefined) return;
      const watcher = workspace.createFileSystemWatcher('**/*');
      watching = Disposable.from(
        watcher,
        watcher.onDidChange((uri) => onChange(uri, 'edited')),
        watcher.onDidCreate((uri) => onChange(uri, 'moved')),
        watcher.onDidDelete((uri) => onChange(uri, 'moved')),
      );
    },
    dispose: () => watching?.dispose(),
  };
}
