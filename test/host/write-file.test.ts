/** A failed or killed write of the editor keeps the previous file, on the local disk and on a virtual one. */
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Uri } from 'vscode';
import type { FileSystem } from '../../src/base/files/staged-file';
import { WriteError, setLocalFileSystem, writeIfUnchanged, writeVerified } from '../../src/host/write-file';

const virtual = vi.hoisted(() => ({
  bytes: undefined as Uint8Array | undefined,
  /** Returns what a write leaves in the file. */
  write: (bytes: Uint8Array): Uint8Array => bytes,
}));

vi.mock('vscode', async () => {
  const read = async (): Promise<Uint8Array> => virtual.bytes ?? Promise.reject(new Error('missing'));
  return {
    ...(await import('./walk/fake/values')),
    window: {},
    workspace: {
      fs: {
        stat: async () => ({ size: (await read()).length }),
        readFile: read,
        writeFile: async (_: Uri, bytes: Uint8Array) => void (virtual.bytes = virtual.write(bytes)),
        delete: async () => void (virtual.bytes = undefined),
      },
    },
  };
});

const isPosix = process.platform !== 'win32';

describe('a local file', () => {
  let folder: string;
  const at = (name: string): string => path.join(folder, name);
  const uriOf = (name: string): Uri => ({ scheme: 'file', path: `/${name}`, fsPath: at(name) }) as Uri;
  const textOf = (name: string): string => fs.readFileSync(at(name), 'utf8');
  const useDisk = (changes: Partial<FileSystem['fs']> = {}): void =>
    setLocalFileSystem({ fs: { ...fs, ...changes }, path, tmpdir, randomUUID, sleep: async () => {} });

  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(tmpdir(), 'faultline-write-'));
    fs.writeFileSync(at('a.jsonl'), 'previous');
    useDisk();
  });
  afterEach(() => fs.rmSync(folder, { recursive: true }));

  test('stays on a full disk, and the message names the cause', async () => {
    useDisk({
      writeFile(descriptor, _, done) {
        fs.writeSync(descriptor, 'ne');
        done(Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' }));
      },
    });
    await expect(writeVerified(uriOf('a.jsonl'), 'new')).rejects.toEqual(
      new WriteError('a.jsonl could not be saved: no space left on the device'),
    );
    expect([textOf('a.jsonl'), fs.readdirSync(folder)]).toEqual(['previous', ['a.jsonl']]);
  });

  test('is untouched until the new content is on disk, so a kill keeps it', async () => {
    const seen: string[] = [];
    useDisk({ fsync: (_, done) => (seen.push(textOf('a.jsonl')), done(null)) });
    await writeVerified(uriOf('a.jsonl'), 'new');
    expect([seen, textOf('a.jsonl'), fs.readdirSync(folder)]).toEqual([['previous'], 'new', ['a.jsonl']]);
  });

  test('is not replaced if another program changes it during the write', async () => {
    useDisk({ fsync: (_, done) => (fs.writeFileSync(at('a.jsonl'), 'newer'), done(null)) });
    expect(await writeIfUnchanged(uriOf('a.jsonl'), 'new', Buffer.from('previous'))).toBe(false);
    expect([textOf('a.jsonl'), fs.readdirSync(folder)]).toEqual(['newer', ['a.jsonl']]);
  });

  test('gets its missing folders', async () => {
    await writeVerified(uriOf('new/deep/b.svg'), 'new');
    expect(textOf('new/deep/b.svg')).toBe('new');
  });

  /** Makes the calls of a function fail, as a virus scanner does on Windows. `calls` are counted from 1. */
  function locked<F extends (...args: never[]) => unknown>(call: F, isLocked: (count: number) => boolean): F {
    let count = 0;
    return ((...args) => {
      if (isLocked(++count)) throw Object.assign(new Error('EPERM'), { code: 'EPERM' });
      return call(...args);
    }) as F;
  }
  const LOCKS = {
    'the first renames': () => ({ renameSync: locked(fs.renameSync, (count) => count <= 3) }),
    'the later renames': () => ({ renameSync: locked(fs.renameSync, (count) => count === 2 || count === 3) }),
    'each kind of access': () => ({
      renameSync: locked(fs.renameSync, (count) => count <= 3),
      writeFileSync: locked(fs.writeFileSync, (count) => count <= 3),
      unlinkSync: locked(fs.unlinkSync, (count) => count <= 3),
    }),
  };

  test.each(Object.entries(LOCKS))('is written after a short lock of %s', async (_, lock) => {
    const before = fs.statSync(at('a.jsonl'));
    for (const name of ['a.jsonl', 'b.jsonl']) {
      useDisk(lock());
      await writeVerified(uriOf(name), 'new');
      expect(textOf(name)).toBe('new');
    }
    expect(fs.readdirSync(folder)).toEqual(['a.jsonl', 'b.jsonl']);
    expect(fs.statSync(at('a.jsonl'))).toMatchObject({ ino: before.ino, mode: before.mode });
  });

  test('is saved even if its temporary file cannot be removed', async () => {
    useDisk({ renameSync: locked(fs.renameSync, () => true), unlinkSync: locked(fs.unlinkSync, () => true) });
    await writeVerified(uriOf('a.jsonl'), 'new');
    expect(textOf('a.jsonl')).toBe('new');
  });

  test('is not created under a permanent lock', async () => {
    useDisk({ renameSync: locked(fs.renameSync, () => true) });
    await expect(writeVerified(uriOf('b.jsonl'), 'new')).rejects.toThrow(WriteError);
    expect(fs.readdirSync(folder)).toEqual(['a.jsonl']);
  });

  test('keeps what another program writes during a lock', async () => {
    const writeAndLock = (): boolean => (fs.writeFileSync(at('b.jsonl'), 'theirs'), true);
    useDisk({ renameSync: locked(fs.renameSync, (count) => count === 1 && writeAndLock()) });
    expect(await writeIfUnchanged(uriOf('b.jsonl'), 'new', undefined)).toBe(false);
    expect(textOf('b.jsonl')).toBe('theirs');
  });

  test('keeps what another program writes just after the replacement', async () => {
    useDisk({ fsyncSync: () => fs.writeFileSync(at('a.jsonl'), 'theirs') });
    await writeVerified(uriOf('a.jsonl'), 'new');
    expect([textOf('a.jsonl'), fs.readdirSync(folder)]).toEqual(['theirs', ['a.jsonl']]);
  });

  test('keeps its inode, which has its access control list and attributes, and is whole at each moment', async () => {
    const { ino } = fs.statSync(at('a.jsonl'));
    const seen: string[] = [];
    useDisk({ writeFileSync: (file, bytes) => (seen.push(textOf('a.jsonl')), fs.writeFileSync(file, bytes)) });
    await writeVerified(uriOf('a.jsonl'), 'new');
    expect([seen, textOf('a.jsonl')]).toEqual([['new'], 'new']);
    expect(fs.statSync(at('a.jsonl'))).toMatchObject({ ino, nlink: 1 });
  });

  if (isPosix)
    test('is only its owner’s if its inode cannot get the new content', async () => {
      // With an access control list, these bits of the group are only the limit of its entries.
      fs.chmodSync(at('a.jsonl'), 0o660);
      useDisk({ fsyncSync: locked(fs.fsyncSync, () => true) });
      await writeVerified(uriOf('a.jsonl'), 'new');
      expect([textOf('a.jsonl'), fs.statSync(at('a.jsonl')).mode & 0o777]).toEqual(['new', 0o600]);
    });

  if (isPosix)
    test('keeps its links and its permissions', async () => {
      fs.chmodSync(at('a.jsonl'), 0o640);
      fs.symlinkSync('a.jsonl', at('link'));
      await writeVerified(uriOf('link'), 'new');
      const mode = fs.statSync(at('a.jsonl')).mode & 0o777;
      expect([textOf('a.jsonl'), fs.readlinkSync(at('link')), mode]).toEqual(['new', 'a.jsonl', 0o640]);
      fs.linkSync(at('a.jsonl'), at('hard'));
      await writeVerified(uriOf('hard'), 'newer');
      expect(textOf('a.jsonl')).toBe('newer');
    });
});

describe('a virtual file', () => {
  const URI = { scheme: 'memory', path: '/a.jsonl' } as Uri;
  const FULL = new WriteError('a.jsonl could not be saved: the disk may be full');

  test.each([8, 17 * 2 ** 20])('of %i bytes is restored after a truncated write', async (size) => {
    const previous = Buffer.alloc(size, 'a');
    Object.assign(virtual, { bytes: previous, write: (bytes: Uint8Array) => bytes.subarray(0, size) });
    await expect(writeVerified(URI, Buffer.alloc(size + 1, 'b'))).rejects.toEqual(FULL);
    expect(previous.equals(virtual.bytes!)).toBe(true);
  });

  test('is removed if it is new and truncated', async () => {
    Object.assign(virtual, { bytes: undefined, write: (bytes: Uint8Array) => bytes.subarray(0, 1) });
    await expect(writeVerified(URI, 'new')).rejects.toEqual(FULL);
    expect(virtual.bytes).toBeUndefined();
  });

  test.each(['one\ntwo\ntheirs\n', 'one\n'])('keeps the content %j of a later writer', async (newer) => {
    const writes = [Buffer.from(newer)];
    Object.assign(virtual, { bytes: Buffer.from('one\ntwo\n'), write: (bytes: Uint8Array) => writes.pop() ?? bytes });
    await expect(writeVerified(URI, 'one\ntwo\nmine\n')).rejects.toThrow(WriteError);
    expect(String(virtual.bytes)).toBe(newer);
  });
});
