/** The disk operations of a commit, a checkpoint and recovery. */
import type { Disk } from '../../../kernel/api/process';
import type { Step } from '../../parts/disk-steps';
import { DB, JOURNAL, pagesOf, WAL } from './state';
import type { Params } from './state';

/** The content of a file. A sector that never reached the disk is null. */
type Sectors = readonly (string | null)[];

const SYNC_DIRECTORY: Step = { do: 'sync directory', directory: '' };
/** The last sector of a complete journal. */
const PAGE_COUNT = '2 pages';

/** A frame whose checksum, which covers all earlier frames, no longer matches. */
const BAD_CHECKSUM = 'bad checksum';

const when = (condition: boolean, ...steps: readonly Step[]): readonly Step[] => (condition ? steps : []);
const write = (file: string, line: number, text: string): Step => ({ do: 'write', file, line, text });
const sync = (file: string): Step => ({ do: 'sync', file });
const isFullSync = ({ synchronous }: Params): boolean => synchronous === 'full' || synchronous === 'extra';

/** First phase of a commit with a rollback journal: saves the old pages. New readers may still start. */
export function journalSteps(disk: Disk, params: Params): readonly Step[] {
  const pages = readPages(disk);
  const writePageCount = write(JOURNAL, pages.length, PAGE_COUNT);
  return [
    { do: 'empty', file: JOURNAL },
    ...pages.map((page, line) => write(JOURNAL, line, page)),
    ...when(!isFullSync(params), writePageCount),
    ...when(params.synchronous !== 'off', sync(JOURNAL), SYNC_DIRECTORY),
    // A full sync writes the page count only after the pages are durable.
    ...when(isFullSync(params), writePageCount, sync(JOURNAL)),
    { then: 'journalled' },
  ];
}

/** Second phase, under the exclusive lock: writes the new pages. Deleting the journal is the commit point. */
export function overwriteSteps(value: string, { synchronous }: Params): readonly Step[] {
  return [
    ...pagesOf(value).map((page, line) => write(DB, line, page)),
    ...when(synchronous !== 'off', sync(DB)),
    { do: 'delete', file: JOURNAL },
    ...when(synchronous === 'extra', SYNC_DIRECTORY),
    { then: 'committed' },
  ];
}

/** A commit in WAL mode appends one frame. A reset starts at frame 0 with a new salt, which invalidates old frames. */
export function walCommitSteps(disk: Disk, value: string, resetsWal: boolean, params: Params): readonly Step[] {
  const salt = readSalt(disk) + (resetsWal ? 1 : 0);
  const position = resetsWal ? 0 : readFrames(disk).length;
  const sectors = readSectors(disk, WAL) ?? [];
  // The new salt must be durable before a second frame is written. Otherwise a power cut could keep that frame and
  // restore a part of the previous log. A full sync of the first frame has the same effect.
  const needsHeader = position === 0 && sectors.length > 0 && params.synchronous === 'normal';
  // A power cut can leave frames behind a gap. Closing the gap must not make them valid.
  const hasOrphan = sectors[position + 1]?.startsWith(`${salt}: `) === true;
  return [
    ...when(needsHeader, write(WAL, 0, `${salt} (header)`)),
    ...when(hasOrphan, write(WAL, position + 1, BAD_CHECKSUM)),
    ...when((needsHeader || hasOrphan) && params.synchronous !== 'off', sync(WAL)),
    write(WAL, position, `${salt}: ${value}`),
    ...when(isFullSync(params), sync(WAL)),
    { then: 'committed' },
  ];
}

/** Truncates the WAL. The salt is then 1 again, so the truncation is synced if it removes any other salt. */
export function truncateSteps(disk: Disk, { synchronous }: Params): readonly Step[] {
  const isFirstLog = readSalt(disk) === 1 && readFrames(disk).length === readSectors(disk, WAL)?.length;
  return [{ do: 'empty', file: WAL }, ...when(!isFirstLog && synchronous !== 'off', sync(WAL))];
}

/**
 * Copies the frames after `from`, up to `to`, into the database. The database is synced only once it has all frames,
 * because the WAL cannot be reset before that.
 */
export function backfillSteps(disk: Disk, from: number, to: number, { synchronous }: Params): readonly Step[] {
  if (to <= from) return [];
  const frames = readFrames(disk);
  const syncs = synchronous !== 'off';
  return [
    ...when(syncs, sync(WAL)),
    write(DB, 1, frames[to - 1] ?? ''),
    ...when(syncs && to === frames.length, sync(DB)),
  ];
}

/** Rolls back a hot journal. A WAL needs no repair, because only its valid prefix is read. */
export function recoverySteps(disk: Disk): readonly Step[] {
  const journal = readSectors(disk, JOURNAL);
  if (journal === undefined) return [];
  const isComplete = journal.length === 3 && journal[2] === PAGE_COUNT && !journal.includes(null);
  const rollback = isComplete ? [...journal.slice(0, 2).map((page, line) => write(DB, line, page!)), sync(DB)] : [];
  return [...rollback, { do: 'delete', file: JOURNAL }, SYNC_DIRECTORY, { then: 'recovered' }];
}

export function readPages(disk: Pick<Disk, 'read'>): readonly string[] {
  return disk.read(DB) as readonly string[];
}

/** Returns the values of the valid frames: those before the first frame that is missing or has an old salt. */
export function readFrames(disk: Pick<Disk, 'read'>): readonly string[] {
  const frames = readSectors(disk, WAL) ?? [];
  const prefix = `${readSalt(disk)}: `;
  const end = frames.findIndex((frame) => frame === null || !frame.startsWith(prefix));
  return (end < 0 ? frames : frames.slice(0, end)).map((frame) => frame!.slice(prefix.length));
}

function readSalt(disk: Pick<Disk, 'read'>): number {
  return Number.parseInt(readSectors(disk, WAL)?.[0] ?? '1', 10);
}

function readSectors(disk: Pick<Disk, 'read'>, file: string): Sectors | undefined {
  return disk.read(file) as Sectors | undefined;
}
