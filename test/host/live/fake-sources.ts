/** A workspace that has each file of the application, and whose edits a test dates. */
import type { Uri } from 'vscode';
import type { Sources } from '../../../src/host/live/live-problems';
import { newSignal } from '../../../src/host/signal';

export interface FakeSources extends Sources {
  /** Without a path, it changes every file. */
  edit(ms: number, path?: string): void;
  /** The edit is known only after its file has been inspected. */
  editUnwatched(path: string, ms: number): void;
}

export function fakeSources(): FakeSources {
  const changed = newSignal<'edited'>();
  const edits: { ms: number; path: string | undefined }[] = [];
  const unwatched = new Map<string, number>();
  function edit(ms: number, path?: string): void {
    edits.push({ ms, path });
    changed.fire('edited');
  }
  return {
    edit,
    editUnwatched: (path, ms) => void unwatched.set(path, ms),
    changed: changed.on,
    inspect(files) {
      for (const { path } of files) {
        const ms = unwatched.get(path);
        if (unwatched.delete(path)) edit(ms!);
      }
    },
    async locate({ frames }) {
      const own = frames.filter(({ isLibrary }) => isLibrary !== true);
      const stackFiles = own.map(({ path }) => ({ path }) as Uri);
      return own[0] && { location: own[0], uri: stackFiles[0], stackFiles };
    },
    lastEditBefore(beforeMs, files) {
      const matching = edits.filter(
        ({ path }) => path === undefined || (files?.some((file) => file.path === path) ?? true),
      );
      return Math.max(...matching.map(({ ms }) => ms).filter((ms) => ms < beforeMs));
    },
  };
}
