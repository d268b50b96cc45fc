/**
 * Emulates a power failure. A kill keeps the page cache, so strace records the writes, deletions and syncs in one
 * directory, and the changes that were not synced are undone afterwards.
 */
import { existsSync, readFileSync, readdirSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Program } from '../system';

export const STRACE: Program = { name: 'strace', packages: 'Debian: strace' };
export const EMULATED = 'with an emulated power failure';

/** A slow sync keeps the written data unsynced for long enough that a kill can come first. */
const SLOW_SYNC = ['-e', 'inject=fdatasync:delay_enter=3s'];
/** Matches a call, its path, and the data and the offset of a write. With `-xx`, all strings are in hex. */
const CALL = /(\w+)\((?:\d+<|AT_FDCWD[^,]*, "|")([\\x\da-f]+)[>"](?:, "([\\x\da-f]*)", \d+, (\d+))?/;

export interface Disk {
  /** The prefix of the command whose changes are recorded. */
  readonly traced: readonly string[];
  /** Call it after the command was killed. */
  discardUnsynced(): void;
}

/** The files in `path` count as synced at this moment. */
export function recordDisk(path: string, { isSlow = false } = {}): Disk {
  const directory = realpathSync(path);
  const log = `${directory}.strace`;
  const files = readdirSync(directory, { withFileTypes: true }).filter((entry) => entry.isFile());
  const initial = files.map(({ name }) => [join(directory, name), readFileSync(join(directory, name))] as const);
  const calls = ['-e', 'trace=pwrite64,fsync,fdatasync,?unlink,unlinkat', '-e', 'status=successful'];
  return {
    traced: ['strace', '-f', '-y', '-xx', '-s', '4000000', '-o', log, ...calls, ...(isSlow ? SLOW_SYNC : [])],
    discardUnsynced() {
      for (const [file, content] of syncedFiles(directory, new Map(initial), readFileSync(log, 'latin1'))) {
        // The length is kept, because PostgreSQL preallocates its log with other calls.
        const length = Math.max(content.length, existsSync(file) ? statSync(file).size : 0);
        writeFileSync(file, Buffer.concat([content], length));
      }
    },
  };
}

/** Replays the log, and returns the synced content of each file whose deletion was not synced. */
function syncedFiles(directory: string, synced: Map<string, Buffer>, log: string): Map<string, Buffer> {
  const cached = new Map(synced);
  const deleted = new Set<string>();
  for (const line of log.split('\n')) {
    const [, call = '', hexPath = '', hexData = '', offset = '0'] = CALL.exec(line) ?? [];
    const path = fromHex(hexPath).toString();
    if (path === directory) {
      for (const file of deleted) synced.delete(file);
      deleted.clear();
    } else if (dirname(path) !== directory) continue;
    else if (call === 'pwrite64') {
      cached.set(path, overwritten(cached.get(path), fromHex(hexData), Number(offset)));
      if (deleted.delete(path) || !synced.has(path)) synced.set(path, Buffer.alloc(0));
    } else if (call.startsWith('unlink')) {
      cached.delete(path);
      deleted.add(path);
    } else if (cached.has(path)) synced.set(path, cached.get(path)!);
  }
  return synced;
}

function overwritten(content: Buffer = Buffer.alloc(0), data: Buffer, offset: number): Buffer {
  const copy = Buffer.concat([content], Math.max(content.length, offset + data.length));
  data.copy(copy, offset);
  return copy;
}

function fromHex(escaped: string): Buffer {
  return Buffer.from(escaped.replaceAll('\\x', ''), 'hex');
}
