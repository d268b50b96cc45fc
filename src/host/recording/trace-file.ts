/** Chunked access to recording files, so that a file of hundreds of megabytes is never held in memory whole. */

export interface TraceFile {
  readonly size: number;
  /** Returns the next chunk, or undefined at the end. */
  next(): Uint8Array | undefined | Promise<Uint8Array | undefined>;
  close(): void;
}

/** Opens a local file. Available only in the Node host. */
export type OpenFile = (path: string) => Promise<FileHandle>;
interface FileHandle {
  read(into: Uint8Array, offset: number, length: number, position: number): Promise<{ readonly bytesRead: number }>;
  close(): Promise<void>;
}

/** Chunk size. It is small enough that decoding one chunk does not overrun a slice. */
const CHUNK_BYTES = 256 * 1024;

/** Wraps content that is already in memory. */
export function fileOf(content: Uint8Array | readonly Uint8Array[]): TraceFile {
  const parts = content instanceof Uint8Array ? [content] : content;
  let [index, at] = [0, 0];
  return {
    size: parts.reduce((sum, { length }) => sum + length, 0),
    next() {
      while (index < parts.length && at >= parts[index]!.length) [index, at] = [index + 1, 0];
      return parts[index]?.subarray(at, (at += CHUNK_BYTES));
    },
    close() {},
  };
}

export async function openChunked(
  open: OpenFile,
  path: string,
  size: number,
  onError: (error: unknown) => void,
): Promise<TraceFile> {
  const file = await open(path);
  let at = 0;
  return {
    size,
    async next() {
      const chunk = new Uint8Array(CHUNK_BYTES);
      const { bytesRead } = await file.read(chunk, 0, CHUNK_BYTES, at);
      at += bytesRead;
      return bytesRead === 0 ? undefined : chunk.subarray(0, bytesRead);
    },
    close: () => void file.close().catch(onError),
  };
}

/** Appends further chunks to `first` until it has at least `length` bytes or the file ends. */
export async function extendHead(file: TraceFile, first: Uint8Array, length: number): Promise<Uint8Array> {
  const head = new Uint8Array(length + CHUNK_BYTES);
  let end = 0;
  for (
    let chunk: Uint8Array | undefined = first;
    chunk !== undefined;
    chunk = end < length ? await file.next() : undefined
  ) {
    head.set(chunk, end);
    end += chunk.length;
  }
  return head.subarray(0, end);
}

/** Puts back the head after it was read for format detection. */
export function withFirst(file: TraceFile, first: Uint8Array): TraceFile {
  const head = fileOf(first);
  return { size: file.size, next: () => head.next() ?? file.next(), close: () => file.close() };
}
