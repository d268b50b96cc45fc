/**
 * Splits a stream of byte chunks into lines. A line can be retrieved again later by its chunk and offset.
 *
 * The chunks are retained without copying, so the caller must not modify them. A line costs its own bytes plus eight,
 * and is decoded only on demand. In UTF-8 a line feed is never part of another character, so lines can be found without
 * decoding.
 */
import { decodeUtf8, encodeUtf8 } from '../../base/files/utf8';

export interface Line {
  /** The line is [start, end) of these bytes, followed by a line feed or the end. `textOf` decodes it. */
  readonly source: Uint8Array;
  readonly start: number;
  readonly end: number;
  /** 1-based line number. */
  readonly number: number;
  /** Number of characters that precede `start` on the same line of the file. */
  readonly column: number;
  /** Index of the retained chunk and offset in it, for retrieving the line later. */
  readonly chunk: number;
  readonly offset: number;
}

export function textOf(line: Line): string {
  return decodeUtf8(line.source.subarray(line.start, line.end));
}

export interface LineSource {
  feed(chunk: string | Uint8Array): void;
  finish(): void;
  /**
   * Returns the next line without its line ending, or undefined if no complete line is available. A line longer than
   * `maxBytes` is discarded and reported as `too long`.
   */
  next(): Line | 'too long' | undefined;
  /** Returns the line that starts at this location, without a trailing comma. `lengthAt` returns its size in bytes. */
  lineAt(chunk: number, offset: number): string;
  lengthAt(chunk: number, offset: number): number;
  /** Returns a retained chunk. */
  bytesOf(chunk: number): Uint8Array;
  /** Retains bytes that are not a line of the file as a chunk of one line, and returns the index of that chunk. */
  retain(bytes: Uint8Array): number;
  readonly lineNumber: number;
  readonly fedBytes: number;
  readonly readBytes: number;
  readonly finished: boolean;
}

const LINE_FEED = 0x0a;
const EMPTY = new Uint8Array(0);
/** Bytes that may follow an object on its line: whitespace, commas and brackets. */
const TRAILING_BYTES: ReadonlySet<number> = new Set([0x20, 0x09, 0x0d, 0x2c, 0x5b, 0x5d]);

export function createLineSource(maxBytes: number): LineSource {
  /** Chunks that contain returned lines, retained for lookups. */
  const retained: Uint8Array[] = [];
  /** Indexes of the chunks that count as one line even if they contain line feeds. */
  const singleLineChunks = new Set<number>();
  const queue: Uint8Array[] = [];
  let queueHead = 0;
  let current: Uint8Array = EMPTY;
  let currentIndex = -1;
  let offset = 0;
  /** Start of a line that continues in a later chunk. */
  let partial: Uint8Array[] = [];
  let partialBytes = 0;
  let skipping = false;
  let finished = false;
  let lineNumber = 0;
  let fedBytes = 0;
  let readBytes = 0;

  return {
    feed(chunk) {
      const bytes = typeof chunk === 'string' ? encodeUtf8(chunk) : chunk;
      if (finished || bytes.length === 0) return;
      fedBytes += bytes.length;
      queue.push(bytes);
    },
    finish() {
      finished = true;
    },
    next,
    lineAt: (chunk, at) => decodeUtf8(retained[chunk]!.subarray(at, at + lengthAt(chunk, at))),
    lengthAt,
    bytesOf: (chunk) => retained[chunk]!,
    retain(bytes) {
      const chunk = retained.push(bytes) - 1;
      singleLineChunks.add(chunk);
      return chunk;
    },
    get lineNumber() {
      return lineNumber;
    },
    get fedBytes() {
      return fedBytes;
    },
    get readBytes() {
      return readBytes;
    },
    get finished() {
      return finished;
    },
  };

  function lengthAt(chunk: number, at: number): number {
    const bytes = retained[chunk]!;
    const feed = singleLineChunks.has(chunk) ? -1 : bytes.indexOf(LINE_FEED, at);
    let end = feed < 0 ? bytes.length : feed;
    while (end > at && TRAILING_BYTES.has(bytes[end - 1]!)) end--;
    return end - at;
  }

  function next(): Line | 'too long' | undefined {
    for (;;) {
      if (offset >= current.length) {
        if (queueHead < queue.length) {
          current = queue[queueHead]!;
          queue[queueHead++] = EMPTY;
          if (queueHead > 1000) {
            queue.splice(0, queueHead);
            queueHead = 0;
          }
          currentIndex = -1;
          offset = 0;
        } else return finished && (partialBytes > 0 || skipping) ? completeLine(EMPTY) : undefined;
      }
      const end = current.indexOf(LINE_FEED, offset);
      if (end < 0) {
        appendPartial(current.subarray(offset));
        readBytes += current.length - offset;
        offset = current.length;
        continue;
      }
      const start = offset;
      offset = end + 1;
      readBytes += offset - start;
      if (partialBytes > 0 || skipping) return completeLine(current.subarray(start, end));
      if (end - start > maxBytes) return tooLong();
      if (currentIndex < 0) currentIndex = retained.push(current) - 1;
      return lineOf(current, start, end, currentIndex);
    }
  }

  function appendPartial(bytes: Uint8Array): void {
    if (skipping) return;
    partial.push(bytes);
    partialBytes += bytes.length;
    if (partialBytes > maxBytes) {
      skipping = true;
      partial = [];
    }
  }

  /** Joins the buffered parts of a line with its last part. */
  function completeLine(last: Uint8Array): Line | 'too long' {
    appendPartial(last);
    const length = partialBytes;
    partialBytes = 0;
    if (skipping) {
      skipping = false;
      return tooLong();
    }
    const bytes = new Uint8Array(length);
    let at = 0;
    for (const part of partial) {
      bytes.set(part, at);
      at += part.length;
    }
    partial = [];
    return lineOf(bytes, 0, length, retained.push(bytes) - 1);
  }

  function lineOf(source: Uint8Array, from: number, end: number, chunk: number): Line {
    lineNumber++;
    // Skip a UTF-8 byte order mark.
    const hasBom = lineNumber === 1 && source[from] === 0xef && source[from + 1] === 0xbb && source[from + 2] === 0xbf;
    const start = hasBom && end - from >= 3 ? from + 3 : from;
    return { source, start, end, number: lineNumber, column: 0, chunk, offset: start };
  }

  function tooLong(): 'too long' {
    lineNumber++;
    return 'too long';
  }
}
