/** Reads a recording for any command: a file, a pipe, or a folder or several files as one run. */
import { basename } from 'node:path';
import { addTo } from '../../base/structures/collections';
import type { Problem } from '../../base/problem';
import { FolderError, joinFiles, logsIn } from '../../formats/files/folder';
import { FORMATS, detectFormat, explainNoFormat, formatByFileName, formatById } from '../../formats/formats';
import type { FileHead, Format, ReadOptions, TraceReader } from '../../formats/format';
import { HEAD_BYTES, headOf } from '../../formats/io/sniff';
import { unitOf } from '../../formats/rows/units';
import { NO_PATTERN, withEncodingHint } from '../../formats/unknown';
import type { SpanReadOptions } from '../../formats/spans/read';
import { spanPartOf } from '../../trace/file-parts';
import { CLUSTER_LOG } from '../../trace/cluster/report';
import type { Args, Option } from '../args';
import { cannotReadText, isFileError } from '../files/file-error';
import { LOCAL_FILES, MAX_INPUT_MB, findInput, isJoinedInput, isScenario } from './input';
import { printDiagnostic, reportError, reportProblems } from '../output/io';
import type { Io } from '../output/io';
import { readPatterns } from './log-patterns';
import { pipedBytes } from '../files/piped-input';
import { openInput, readChunks } from '../files/read-files';
import { SCENARIO_OPTIONS } from './read-scenarios';
import { FOLLOW_OPTION, TRACE_OPTION } from './recording-options';

export interface Recording {
  /** The name of the input in messages. */
  readonly displayPath: string;
  readonly format: Format;
  readonly reader: TraceReader;
}

interface Source {
  readonly displayPath: string;
  readonly path: string;
  readonly size: number;
  /** The content of a pipe or of joined files. Undefined for a regular file. */
  readonly chunks: readonly Uint8Array[] | undefined;
}

/** Ids of the formats that can be read. */
const READABLE = FORMATS.filter(({ read }) => read !== undefined).map(({ id }) => id);

export const FROM_OPTION: Option = {
  name: 'from',
  value: 'FORMAT',
  choices: READABLE,
  summary: `The format of a trace that Faultline does not recognize: ${READABLE.join(', ')}.`,
};

export const EXECUTION_OPTION: Option = {
  name: 'execution',
  value: 'N',
  summary: 'For files with several executions or traces: the one to read, counted from 1 as in the editor.',
};

/** Returns an error message if the value of `--execution` is invalid. */
export function executionError(args: Args): string | undefined {
  const execution = args.value('execution');
  if (execution === undefined || /^[1-9]\d{0,8}$/.test(execution)) return undefined;
  return `--execution must be a number from 1, not "${execution}"`;
}

/** The formats without a limit on the file size. */
const LINE_BASED_FORMATS: ReadonlySet<string> = new Set(['jsonl', 'shiviz']);
const CHUNK_BYTES = 1024 * 1024;
const PROGRESS_INTERVAL_MS = 1000;

/**
 * Reads the files of `args`, with its options `--from`, `--patterns`, `--trace`, `--follow` and `--duration-unit`.
 * Reports the reason and resolves to undefined if they cannot be read. With `reportOnly`, only spans and the logs of a
 * cluster are read.
 */
export async function readRecording(args: Args, io: Io, options: ReadOptions = {}): Promise<Recording | undefined> {
  const isJoined = isJoinedInput(args.files);
  const source = isJoined ? await joinedSource(args.files, io) : fileSource(args.files[0]!, args.has('from'), io);
  if (source === undefined) return undefined;
  const { displayPath, path, size } = source;
  const misplaced = SCENARIO_OPTIONS.find(({ name }) => args.has(name));
  if (misplaced !== undefined)
    return void reportError(io, `--${misplaced.name} is for scenarios; ${displayPath} is a trace`);
  const fail = (message: string, at = ''): undefined =>
    void printDiagnostic(io, `${displayPath}${at}: error: ${message}`);
  const requested = requestedFormat(args, options);
  const id = isJoined ? 'files' : requested;
  const named = id === undefined ? formatByFileName(path) : formatById(id);
  const head = named === undefined ? await readHead(source) : undefined;
  let format = named ?? detectFormat(head!);
  const isGuess = format === undefined || format.isGuess === true;
  const patterns = isGuess || usesPatterns(format!) ? await readPatterns(args, io) : [];
  if (isGuess && head !== undefined && patterns.length > 0) format = detectFormat(head, patterns);
  if (format === undefined) {
    const { message, isLog, line = 1, column = 1 } = explainNoFormat(head!);
    return isLog === true && options.reportOnly === true
      ? fail(noPatternText(head))
      : fail(message, `:${line}:${column}`);
  }
  if (options.reportOnly === true && format.hasSpans !== true && !usesPatterns(format))
    return fail(noReportText(format, head));
  if (size > MAX_INPUT_MB * 1024 * 1024 && !LINE_BASED_FORMATS.has(format.id))
    return fail(`the file has ${Math.round(size / 1024 / 1024)} MB; at most ${MAX_INPUT_MB} MB can be opened`);
  const filesFormat = isJoined && requested !== undefined ? { filesFormat: requested } : {};
  const choice: SpanReadOptions = {
    trace: args.value('trace'),
    follow: args.value('follow'),
    durationUnit: requestedUnit(args),
  };
  const reader = format.read!({ fileName: basename(path), patterns, ...filesFormat, ...choice, ...options });
  await feed(reader, source, io);
  const selector = [TRACE_OPTION, FOLLOW_OPTION].find(({ name }) => args.has(name));
  if (selector !== undefined && reader.trace.length > 0 && spanPartOf(reader.trace) === undefined)
    return void reportError(io, `--${selector.name} is for spans; ${displayPath} has none`);
  return { displayPath, format, reader };
}

/** `--pattern` and `--delimiter` apply only to logs with vector clocks, so they imply the format. */
function requestedFormat(args: Args, { pattern, delimiter }: ReadOptions): string | undefined {
  return args.value('from') ?? ((pattern ?? delimiter) === undefined ? undefined : 'shiviz');
}

function requestedUnit(args: Args): ReadOptions['durationUnit'] {
  return unitOf(args.value('duration-unit') ?? '');
}

function usesPatterns({ id }: Format): boolean {
  return id === 'files' || id === CLUSTER_LOG;
}

function noPatternText(head: FileHead | undefined): string {
  return head === undefined ? NO_PATTERN : withEncodingHint(NO_PATTERN, head);
}

function noReportText(format: Format, head: FileHead | undefined): string {
  if (format.isGuess === true) return noPatternText(head);
  return `this file has no spans; its format is “${format.title}”. Draw it with \`faultline convert\``;
}

/** Prints the problems of a recording, and returns true if one of them is an error. */
export function reportReadProblems(io: Io, { displayPath, reader }: Recording, problems = reader.problems): boolean {
  reportProblems(io, displayPath, withCountedWarnings(problems));
  if (reader.moreProblems > 0) printDiagnostic(io, `${displayPath}: ${reader.moreProblems} more problems`);
  return problems.some(({ severity }) => severity === 'error');
}

/** Replaces the equal warnings of a file with the first of them, which states their number. */
function withCountedWarnings(problems: readonly Problem[]): Problem[] {
  const groups = new Map<string | Problem, Problem[]>();
  for (const problem of problems) {
    const key =
      problem.severity === 'warning' ? `${problem.inFile?.file}\n${problem.reason ?? problem.message}` : problem;
    addTo(groups, key, problem);
  }
  return [...groups.values()].map(([first, ...others]) =>
    others.length === 0
      ? first!
      : { ...first!, message: `${first!.message} (first of ${others.length + 1} equal warnings)` },
  );
}

export function reportNotes(io: Io, { displayPath, reader }: Recording, notes = reader.missing): void {
  for (const note of notes) printDiagnostic(io, `${displayPath}: notice: ${note}`);
}

export function notesWithoutHoles({ missing, trace: { holes } }: TraceReader): string[] {
  return missing.filter((note) => !holes.includes(note));
}

function fileSource(name: string, hasFormat: boolean, io: Io): Source | undefined {
  const input = findInput(name);
  if (!('path' in input)) return void reportError(io, input.message, input.suggestion);
  if (!hasFormat && isScenario(input.path))
    return void reportError(io, `${input.displayPath} is a scenario, not a trace; use \`faultline run\``);
  const piped = pipedBytes(input.path);
  return { ...input, chunks: piped && [piped] };
}

async function joinedSource(names: readonly string[], io: Io): Promise<Source | undefined> {
  const path = names.length === 1 ? names[0]! : `${names[0]} and ${names.length - 1} more`;
  try {
    const chunks = await joinFiles(await logsIn(names, LOCAL_FILES), LOCAL_FILES);
    return { path, displayPath: path, size: chunks.reduce((sum, { length }) => sum + length, 0), chunks };
  } catch (error) {
    if (error instanceof FolderError) return void reportError(io, error.message);
    if (isFileError(error)) return void reportError(io, cannotReadText(error.path ?? path, error));
    throw error;
  }
}

async function readHead({ path, chunks }: Source): Promise<FileHead> {
  if (chunks !== undefined) return headOf(chunks[0]!.subarray(0, HEAD_BYTES));
  const file = await openInput(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(HEAD_BYTES), 0, HEAD_BYTES, 0);
    return headOf(buffer.subarray(0, bytesRead));
  } finally {
    await file.close();
  }
}

/** Passes the whole input to the reader. In a terminal, it prints the progress once a second. */
async function feed(reader: TraceReader, { path, size, chunks }: Source, io: Io): Promise<void> {
  let bytesFed = 0;
  let lastProgressMs = performance.now();
  const drain = (): void => {
    while (!reader.step()) {
      if (!process.stderr.isTTY || performance.now() - lastProgressMs < PROGRESS_INTERVAL_MS) continue;
      lastProgressMs = performance.now();
      printDiagnostic(io, `${Math.floor(Math.min(1, bytesFed / size) * reader.fraction * 100)} % read`);
    }
  };
  for await (const chunk of chunks ?? readChunks(path, CHUNK_BYTES)) {
    for (let at = 0; at < chunk.length; at += CHUNK_BYTES) {
      const part = chunk.subarray(at, at + CHUNK_BYTES);
      reader.feed(part);
      bytesFed += part.length;
      drain();
    }
  }
  reader.finish();
  drain();
}
