/** Stores each file's what-if in the workspace state, so that it survives a reload of the window and a rename. */
import { Disposable, Uri, workspace } from 'vscode';
import type { Memento } from 'vscode';
import { workspaceFolderOf } from '../documents/extended-files';
import { movedTo } from '../files';
import type { Renamed } from '../files';
import type { WhatIfStep } from './what-if';

export interface WhatIfMemory extends Disposable {
  of(uri: Uri): readonly WhatIfStep[];
  set(uri: Uri, steps: readonly WhatIfStep[]): void;
  /** Returns the files that have a what-if. */
  files(): readonly Uri[];
}

const PREFIX = 'faultline.whatIfSteps ';

export function openWhatIfMemory(
  state: Memento,
  onMoved: (uri: Uri, steps: readonly WhatIfStep[]) => void,
): WhatIfMemory {
  const keyOf = (uri: Uri): string => PREFIX + savedUriOf(uri).toString();
  const of = (uri: Uri): readonly WhatIfStep[] => state.get(keyOf(uri)) ?? [];
  const set = (uri: Uri, steps: readonly WhatIfStep[]): void =>
    void state.update(keyOf(uri), steps.length === 0 ? undefined : steps);
  const files = (): Uri[] =>
    state.keys().flatMap((key) => (key.startsWith(PREFIX) ? [Uri.parse(key.slice(PREFIX.length))] : []));
  const follow = (renamed: readonly Renamed[], isDone: boolean): void => {
    for (const from of files()) {
      const to = movedTo(from, renamed);
      if (to === undefined) continue;
      set(to, of(from));
      onMoved(to, of(from));
      if (isDone) set(from, []);
    }
  };
  // A tab may move before `onDidRenameFiles` fires, and an undone rename fires only that event.
  const renaming = Disposable.from(
    workspace.onWillRenameFiles((event) => follow(event.files, false)),
    workspace.onDidRenameFiles((event) => follow(event.files, true)),
  );
  return { of, set, files, dispose: () => renaming.dispose() };
}

/** Returns the URI that an untitled document with a path has after it is saved. Any other URI stays the same. */
export function savedUriOf(uri: Uri): Uri {
  return (uri.scheme === 'untitled' ? workspaceFolderOf(uri)?.with({ path: uri.path }) : undefined) ?? uri;
}
