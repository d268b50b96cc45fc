/**
 * Stores the reader's progress for all folders and windows. VS Code replicates the global state between windows with a
 * delay, and the last write wins. So each window keeps a replica, merges the stored one, and restores lost writes.
 */
import type { Memento } from 'vscode';
import { NO_PROGRESS, mergeProgress, progressToStore, readProgress } from '../../../notes/course/progress';
import type { Progress } from '../../../notes/course/progress';

const KEY = 'faultline.readerProgress';
/** The state of a workspace can have progress too. It is merged once. */
const WORKSPACE_KEY = 'faultline.progress';
const MERGED_KEY = 'faultline.progressMerged';

type Storage = Pick<Memento, 'get' | 'update'>;

interface Replica {
  readonly progress: Progress;
  /** The number of resets. A replica with fewer resets is discarded. */
  readonly resets: number;
  /** A Lamport timestamp. It decides the fields that cannot be merged, such as the chapter. */
  readonly version: number;
}

export interface ProgressStore {
  /** Includes the writes of other windows. Returns the same object until a window writes. */
  read(): Progress;
  update(change: (progress: Progress) => Progress): void;
  /** Writes this window's progress again if another window has overwritten it. */
  repair(): void;
  reset(): void;
}

export function openProgressStore(globalState: Storage, workspaceState: Storage): ProgressStore {
  let lastStored: unknown = globalState.get(KEY);
  let own = readReplica(lastStored);
  /** Set if the stored replica lacks a write. A read does not repair it, because the write may still be in transit. */
  let isStoredStale = false;
  mergeWorkspaceOnce();
  return {
    read,
    update,
    repair() {
      read();
      if (isStoredStale) write(own.progress);
    },
    reset() {
      read();
      write(NO_PROGRESS, own.resets + 1);
    },
  };

  function read(): Progress {
    const stored: unknown = globalState.get(KEY);
    if (stored !== lastStored) {
      lastStored = stored;
      const replica = readReplica(stored);
      const merged = mergeReplicas(replica, own);
      isStoredStale = merged.progress !== replica.progress;
      if (JSON.stringify(merged) !== JSON.stringify(own)) own = merged;
    }
    return own.progress;
  }

  function update(change: (progress: Progress) => Progress): void {
    const next = change(read());
    if (next !== own.progress) write(next);
  }

  function write(progress: Progress, resets = own.resets): void {
    own = { progress, resets, version: own.version + 1 };
    lastStored = { ...progressToStore(progress), resets, version: own.version };
    isStoredStale = false;
    void globalState.update(KEY, lastStored);
  }

  /** A reset also applies to the workspaces that are opened after it. */
  function mergeWorkspaceOnce(): void {
    const old: unknown = workspaceState.get(WORKSPACE_KEY);
    if (old === undefined || workspaceState.get(MERGED_KEY) === true) return;
    if (own.resets === 0) update((progress) => mergeProgress(progress, readProgress(old)));
    void workspaceState.update(MERGED_KEY, true);
  }
}

function mergeReplicas(stored: Replica, own: Replica): Replica {
  if (stored.resets !== own.resets) return stored.resets > own.resets ? stored : own;
  const [newer, older] = stored.version >= own.version ? [stored, own] : [own, stored];
  return { ...newer, progress: mergeProgress(newer.progress, older.progress) };
}

function readReplica(stored: unknown): Replica {
  const { resets, version } = (stored ?? {}) as { readonly [key: string]: unknown };
  return { progress: readProgress(stored), resets: readCount(resets), version: readCount(version) };
}

function readCount(stored: unknown): number {
  return typeof stored === 'number' && Number.isSafeInteger(stored) ? stored : 0;
}
