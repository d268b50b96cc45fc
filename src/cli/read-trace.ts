/** Format detection and reading of recorded traces for the CLI. */
import { createReadStream } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { FORMATS, detectFormat, formatById, formatByFileName, explainNoFormat } from '../formats/formats';
import type { FileHead, Format, ReadOptions, TraceReader } from '../formats/format';
import { HEAD_BYTES, headOf } from '../formats/io/sniff';
import { MAX_INPUT_MB } from './input';
import { printDiagnostic } from './io';
import type { Io } from './io';
import { pipedBytes } from './piped-input';

/** Ids of the formats that can be read. */
export const READABLE = FORMATS.filter(({ read }) => read !== undefined).map(({ id }) => id);

/** Returns the requested format, or detects it from the file name or the first bytes. Undefined if detection fails. */
export async function formatOf(path: string, requested: string | undefined): Promise<Format | undefined> {
  const format =
    requested === undefined
      ? (formatByFileName(path) ?? detectFormat(await readFileHead(path)))
      : formatById(requested);
  return format?.read === undefined ? undefined : format;
}

/** Reports why the format of a file was not recognized. */
export async function reportUnknownFormat(
  io: Io,
  { displayPath, path }: { readonly displayPath: string; readonly path: string },
): Promise<void> {
  const { message, line = 1, column = 1 } = explainNoFormat(await readFileHead(path));
  printDiagnostic(io, `${displayPath}:${line}:${column}: error: ${message}`);
}

/** Maximum file size, the same as in the editor. Line-based formats are exempt. */
const MAX_BYTES = MAX_INPUT_MB * 1024 * 1024;
const LINE_BASED_FORMATS: ReadonlySet<string> = new Set(['jsonl', 'shiviz']);
const CHUNK_BYTES = 1024 * 1024;
const PROGRESS_INTERVAL_MS = 1000;

/** Returns an error message if the file is too large for its format. */
export function fileSizeError(size: number, { id }: Format): string | undefined {
  return size <= MAX_BYTES || LINE_BASED_FORMATS.has(id)
    ? undefined
    : `the file has ${Math.round(size / 1024 / 1024)} MB; at most ${MAX_INPUT_MB} MB can be opened`;
}

/** Reads a whole file in a readable format. `onProgress` is called once a second with a fraction from 0 to 1. */
export async function readTrace(
  path: string,
  format: Format,
  options: ReadOptions,
  onProgress?: (fraction: number) => void,
): Promise<TraceReader> {
  const reader = format.read!(options);
  const size = pipedBytes(path)?.length ?? (await stat(path)).size;
  let bytesFed = 0;
  let lastProgressMs = performance.now();
  const drain = (): void => {
    while (!reader.step()) {
      if (onProgress === undefined || performance.now() - lastProgressMs < PROGRESS_INTERVAL_MS) continue;
      lastProgressMs = performance.now();
      onProgress(Math.min(1, bytesFed / size) * reader.fraction);
    }
  };
  for await (const chunk of chunksOf(path)) {
    reader.feed(chunk);
    bytesFed += chunk.length;
    drain();
  }
  reader.finish();
  drain();
  return reader;
}

async function* chunksOf(path: string): AsyncGenerator<Uint8Array> {
  const piped = pipedBytes(path);
  if (piped === undefined) yield* createReadStream(path, { highWaterMark: CHUNK_BYTES }) as AsyncIterable<Uint8Array>;
  else for (let at = 0; at < piped.length; at += CHUNK_BYTES) yield piped.subarray(at, at + CHUNK_BYTES);
}

export async function readFileHead(path: string): Promise<FileHead> {
  const piped = pipedBytes(path);
  if (piped !== undefined) return headOf(piped.subarray(0, HEAD_BYTES));
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(HEAD_BYTES), 0, HEAD_BYTES, 0);
    return headOf(buffer.subarray(0, bytesRead));
  } finally {
    await file.close();
  }
}
