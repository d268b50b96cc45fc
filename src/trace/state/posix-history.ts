/**
 * One node's files at any step, for POSIX disks, where names and contents become durable separately. The events are
 * replayed with the kernel's rules.
 */
import type { EventDetails } from '../../kernel/event';
import { deepEqual } from '../../base/plain';
import {
  clonePosixFiles,
  createPosixFiles,
  deletePosix,
  losePosix,
  readPosix,
  renamePosix,
  syncPosix,
  writePosix,
} from '../../kernel/disk/posix-files';
import type { PosixFiles, Sectors } from '../../kernel/disk/posix-files';
import type { FileAt, FilesHistory, SectorAt } from './files-history';
import { createIntList } from '../../base/structures/int-list';

const STRIDE = 256;

interface Snapshot {
  readonly files: PosixFiles;
  /** Maps each file to the event that last changed its content or name. */
  readonly changed: Map<string, number>;
}

/** `initial` is the disk before the first event. `detailOf` returns the detail of an added event. */
export function createPosixHistory(
  initial: { readonly [file: string]: Sectors },
  detailOf: (event: number) => EventDetails['disk'],
): FilesHistory {
  const events = createIntList();
  const checkpoints: Snapshot[] = [];
  const current: Snapshot = { files: createPosixFiles(initial), changed: new Map() };
  return {
    add(event, detail) {
      if (events.length % STRIDE === 0) checkpoints.push(clone(current));
      events.push(event);
      applyEvent(current, event, detail);
    },
    at(step) {
      const count = events.before(step + 1);
      if (count === 0) return filesAt({ files: createPosixFiles(initial), changed: new Map() });
      const block = Math.floor((count - 1) / STRIDE);
      const snapshot = clone(checkpoints[block]!);
      for (let k = block * STRIDE; k < count; k++) applyEvent(snapshot, events.at(k), detailOf(events.at(k)));
      return filesAt(snapshot);
    },
  };
}

/** Replays a node's disk events in order. */
export interface PosixReplay {
  apply(detail: EventDetails['disk']): void;
  files(): readonly Omit<FileAt, 'event'>[];
}

export function createPosixReplay(initial: { readonly [file: string]: Sectors }): PosixReplay {
  const files = createPosixFiles(initial);
  return {
    apply: (detail) => replay(files, detail),
    files: () => listFiles(files),
  };
}

/** Applies a disk event. Operations on missing files, which a third-party trace may have, are ignored. */
function replay(files: PosixFiles, { op, file, to, sector, content, lost }: EventDetails['disk']): void {
  switch (op) {
    case 'write':
      return writePosix(files, file, content ?? (sector === undefined ? [] : null), sector);
    case 'rename':
      return files.visible.names.has(file) && to !== undefined ? renamePosix(files, file, to) : undefined;
    case 'delete':
      return deletePosix(files, file);
    case 'sync':
      return syncPosix(files, file);
    case 'lose':
      return losePosix(files, lost ?? files.unsynced.map((_, i) => i + 1));
  }
}

/** Lists every file with its durability. */
function listFiles(files: PosixFiles): Omit<FileAt, 'event'>[] {
  const { visible, durable } = files;
  const listed: Omit<FileAt, 'event'>[] = [...visible.names].map(([file, inode]) => {
    const durableSectors = durable.contents.get(inode) ?? [];
    const sectors = readPosix(visible, file)!.map((content, i): SectorAt => ({
      content,
      synced: deepEqual(durableSectors[i], content),
    }));
    const named = durable.names.get(file) === inode;
    // Lengths must match too, because a power cut would undo an unsynced truncation.
    return {
      file,
      synced: named && sectors.length === durableSectors.length && sectors.every(({ synced }) => synced),
      named,
      sectors,
    };
  });
  for (const file of durable.names.keys())
    if (!visible.names.has(file)) listed.push({ file, synced: false, deleted: true });
  return listed.sort((a, b) => (a.file < b.file ? -1 : 1));
}

function filesAt({ files, changed }: Snapshot): FileAt[] {
  return listFiles(files).map((entry) => ({ ...entry, event: changed.get(entry.file) ?? -1 }));
}

function applyEvent({ files, changed }: Snapshot, event: number, detail: EventDetails['disk']): void {
  replay(files, detail);
  if (detail.op === 'sync') return;
  if (detail.op === 'lose') for (const file of [...changed.keys()]) changed.set(file, event);
  changed.set(detail.file, event);
  if (detail.to !== undefined) changed.set(detail.to, event);
}

function clone({ files, changed }: Snapshot): Snapshot {
  return { files: clonePosixFiles(files), changed: new Map(changed) };
}
