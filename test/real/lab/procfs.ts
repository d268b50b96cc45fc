/** Queries /proc for the descendants and the sockets of a process. */
import { readFileSync, readdirSync, readlinkSync } from 'node:fs';
import { readFile } from 'node:fs/promises';

const LISTENING = '0A';
/** The column of the inode in /proc/net/tcp, counted from the local address. */
const INODE_COLUMN = 8;

/** A process can exit between any two reads of /proc. */
function unlessExited<T>(read: () => T, otherwise: T): T {
  try {
    return read();
  } catch {
    return otherwise;
  }
}

export function childrenOf(pid: number): number[] {
  const children = (task: string): string[] => readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8').split(' ');
  return unlessExited(() => readdirSync(`/proc/${pid}/task`), [])
    .flatMap((task) => unlessExited(() => children(task), []))
    .filter(Boolean)
    .map(Number);
}

/** Whether the process has exited. A zombie has, because it has released its files and ports. */
export function hasExited(pid: number): boolean {
  return unlessExited(() => /^State:\s+[ZX]/m.test(readFileSync(`/proc/${pid}/status`, 'utf8')), true);
}

/** Returns the inode of the socket that listens on `port`, or else of the one that connects `port` to `remotePort`. */
export async function socketAt(port: number, remotePort?: number): Promise<string | undefined> {
  const address = (each: number): string => `0100007F:${each.toString(16).toUpperCase().padStart(4, '0')}`;
  const ends = `${address(port)} ${remotePort === undefined ? `00000000:0000 ${LISTENING}` : address(remotePort)}`;
  const table = await readSocketTable();
  const at = table.indexOf(ends);
  return at < 0 ? undefined : table.slice(at, table.indexOf('\n', at)).split(/\s+/)[INODE_COLUMN];
}

let currentRead: Promise<unknown> = Promise.resolve();
let nextRead: Promise<string> | undefined;

/**
 * Returns /proc/net/tcp from a read that starts after this call. Concurrent callers share the read, because the kernel
 * scans its whole connection table each time, and a cluster opens about a hundred connections when it starts.
 */
function readSocketTable(): Promise<string> {
  nextRead ??= currentRead.then(() => {
    nextRead = undefined;
    return readFile('/proc/net/tcp', 'latin1');
  });
  currentRead = Promise.allSettled([nextRead]);
  return nextRead;
}

/** Whether the process or one of its descendants has this socket open. */
export function ownsSocket(pid: number, inode: string): boolean {
  const target = (fd: string): string => unlessExited(() => readlinkSync(`/proc/${pid}/fd/${fd}`), '');
  return (
    unlessExited(() => readdirSync(`/proc/${pid}/fd`), []).some((fd) => target(fd) === `socket:[${inode}]`) ||
    childrenOf(pid).some((child) => ownsSocket(child, inode))
  );
}
