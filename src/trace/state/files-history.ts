/**
 * One node's files at any step: what the node sees, and whether it would survive a power cut. Such a trace has no file
 * contents, so a file is identified by the event that wrote it. For traces with contents, see posix-history.ts.
 */
import { ALL_FILES, KIND } from '../../kernel/event';
import type { Plain } from '../../base/plain';
import type { EventDetails } from '../../kernel/event';
import { createIntList } from '../../base/structures/int-list';
import type { Trace } from '../trace';

export interface FilesHistory {
  /** Appends the node's next disk event. */
  add(event: number, detail: EventDetails['disk']): void;
  /** Returns the files after event `step`, sorted by name. */
  at(step: number): FileAt[];
}

export interface FileAt {
  readonly file: string;
  /** The event that last changed the file. */
  readonly event: number;
  readonly synced: boolean;
  /** Set if the file is deleted but would reappear after a power cut. */
  readonly deleted?: true;
  /**
   * The contents, if the trace has them. `named` is true if the directory entry is durable, which is separate in POSIX.
   */
  readonly sectors?: readonly SectorAt[];
  readonly named?: boolean;
}
export interface SectorAt {
  readonly content: Plain;
  readonly synced: boolean;
}

interface Files {
  /**
   * Maps each file to the event that wrote it: as the node sees it, and in `durable` as it would be after a power cut.
   */
  readonly visible: Map<string, number>;
  readonly durable: Map<string, number>;
  unsynced: {
    readonly event: number;
    readonly op: 'write' | 'rename' | 'delete';
    readonly file: string;
    readonly to: string;
  }[];
}

const STRIDE = 256;
const MAX_UNSYNCED = 10_000;

/** Returns the event that started the sync that event `i` completes, or `i` if the sync is instantaneous. */
export function syncStartOf(trace: Trace, i: number): number {
  const cause = trace.cause[i]!;
  return cause >= 0 &&
    trace.kind[cause] === KIND.disk &&
    (trace.detail(cause) as EventDetails['disk']).due !== undefined
    ? cause
    : i;
}

/** `detailOf` returns the detail of an added event, and `syncStartOf` the event that started a sync. */
export function createFilesHistory(
  detailOf: (event: number) => EventDetails['disk'],
  syncStartOf: (event: number) => number,
): FilesHistory {
  const events = createIntList();
  const checkpoints: Files[] = [];
  const current: Files = { visible: new Map(), durable: new Map(), unsynced: [] };

  return {
    add(event, detail) {
      if (events.length % STRIDE === 0) checkpoints.push(clone(current));
      events.push(event);
      applyEvent(current, event, detail, syncStartOf);
    },
    at(step) {
      const count = events.before(step + 1);
      if (count === 0) return [];
      const block = Math.floor((count - 1) / STRIDE);
      const files = clone(checkpoints[block]!);
      for (let k = block * STRIDE; k < count; k++) applyEvent(files, events.at(k), detailOf(events.at(k)), syncStartOf);
      return listFiles(files);
    },
  };
}

function clone({ visible, durable, unsynced }: Files): Files {
  return { visible: new Map(visible), durable: new Map(durable), unsynced: unsynced.slice() };
}

function applyEvent(
  files: Files,
  event: number,
  { op, file, to = '', durable, due, lost }: EventDetails['disk'],
  syncStartOf: (event: number) => number,
): void {
  switch (op) {
    case 'write':
    case 'rename':
    case 'delete': {
      const operation = { event, op, file, to };
      apply(files.visible, operation);
      if (durable) apply(files.durable, operation);
      else if (files.unsynced.length < MAX_UNSYNCED) files.unsynced.push(operation);
      return;
    }
    case 'sync': {
      // This event only starts the sync.
      if (due !== undefined) return;
      const syncStart = syncStartOf(event);
      const names =
        file === ALL_FILES
          ? undefined
          : aliasesOf(
              files.unsynced.filter((pending) => pending.event < syncStart),
              file,
            );
      const remaining: Files['unsynced'] = [];
      for (const pending of files.unsynced) {
        if (pending.event < syncStart && (names?.has(pending.file) ?? true)) apply(files.durable, pending);
        else remaining.push(pending);
      }
      files.unsynced = remaining;
      return;
    }
    case 'lose': {
      if (lost !== undefined) {
        files.unsynced.forEach((pending, i) => {
          if (!lost.includes(i + 1)) apply(files.durable, pending);
        });
        files.unsynced = [];
        files.visible.clear();
        for (const [name, written] of files.durable) files.visible.set(name, written);
        return;
      }
      files.unsynced = files.unsynced.filter((pending) => pending.file !== file && pending.to !== file);
      const durableWrite = files.durable.get(file);
      if (durableWrite === undefined) files.visible.delete(file);
      else files.visible.set(file, durableWrite);
      return;
    }
  }
}

function apply(into: Map<string, number>, { event, op, file, to }: Files['unsynced'][number]): void {
  if (op === 'write') into.set(file, event);
  else if (op === 'delete') into.delete(file);
  else {
    const written = into.get(file);
    into.delete(file);
    into.set(to, written ?? event);
  }
}

/** Returns all names linked to a file by unsynced renames. */
function aliasesOf(unsynced: Files['unsynced'], file: string): Set<string> {
  const names = new Set([file]);
  for (let grew = true; grew;) {
    grew = false;
    for (const { op, file: from, to } of unsynced) {
      if (op !== 'rename' || names.has(from) === names.has(to)) continue;
      names.add(from).add(to);
      grew = true;
    }
  }
  return names;
}

function listFiles({ visible, durable }: Files): FileAt[] {
  const files: FileAt[] = [...visible].map(([file, event]) => ({ file, event, synced: durable.get(file) === event }));
  for (const [file, event] of durable)
    if (!visible.has(file)) files.push({ file, event, synced: false, deleted: true });
  return files.sort((a, b) => (a.file < b.file ? -1 : 1));
}
