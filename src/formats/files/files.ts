/**
 * Reader for the joined files of one run, usually one log per node. It detects their common format, passes them to the
 * reader of that format, and translates the positions in its reports back to the files.
 */
import { setFacts } from '../../trace/trace';
import { memoize } from '../../base/structures/memoize';
import { countText } from '../../base/wording/count';
import type { Problem } from '../../base/problem';
import { CLUSTER_LOG } from '../../trace/cluster/report';
import type { LogPatterns } from '../cluster/rules/patterns';
import { addClusterLogs } from '../cluster/read';
import { selectPatterns } from '../cluster/rules/select';
import type { FileHead, Format, ReadOptions, TraceReader } from '../format';
import { createReader } from '../io/reader';
import type { ReadContext } from '../io/reader';
import { HEAD_BYTES, QUICK_BYTES, headOfText, isTruncatedJson } from '../io/sniff';
import { encodeUtf8 } from '../../base/files/utf8';
import { withDecoding } from '../io/with-decoding';
import { fieldRecords } from '../logs/field-records';
import { firstItems } from '../logs/log-lines';
import { isJsonObject } from '../plain';
import { refuseResponse } from '../responses/server-errors';
import { looksLikeShiviz } from '../shiviz/read';
import { hasMessages } from './has-messages';
import { NOT_TEXT, countLines, headerOf, isJoined } from '../io/joined';
import { linesOf, storedInput, textOf } from '../io/stored';
import type { StoredFile } from '../io/stored';
import type { UnknownFormatReason } from '../unknown';

/** The functions of the format registry, which itself imports this file. */
export interface Registry {
  detect(head: FileHead, patterns: readonly LogPatterns[]): Format | undefined;
  explain(head: FileHead): UnknownFormatReason;
  byId(id: string): Format | undefined;
}

/** The formats whose readers take the node names from the file headers. */
const LOG_FORMATS: ReadonlySet<string> = new Set(['maelstrom', 'json-log', 'field-log', 'log', CLUSTER_LOG]);
/** The formats, besides those with spans, whose files can be concatenated. */
const CONCATENABLE: ReadonlySet<string> = new Set(['shiviz', 'raft-ndjson', 'jsonl']);
const SAMPLE_LINES = 200;
const LINES_PER_HOST = 30;
const MAX_LISTED_FILES = 5;

export function createFilesFormat(registry: Registry): Format {
  return {
    id: 'files',
    title: 'Logs of several nodes',
    extensions: ['log', 'txt'],
    read: (options) => withDecoding(createFilesReader(options, registry)),
    // The files have formats of their own, which must not win.
    detect: ({ text }) => (isJoined(text) ? Infinity : 0),
  };
}

/** A file and the line of the inner reader's input on which it starts. */
interface Start {
  readonly path: string;
  readonly line: number;
}

function createFilesReader(options: ReadOptions, registry: Registry): TraceReader {
  let inner: TraceReader | undefined;
  let isInnerDone = false;
  const starts: Start[] = [];
  const outer = createReader('files', options, storedInput(), function* read(input, context) {
    if (input.truncation !== undefined) context.hole(input.truncation);
    const selection = yield* selectFiles(input.files, options, registry, context);
    if (selection === undefined) return;
    const { format, files, patterns } = selection;
    if (format.id === CLUSTER_LOG) return yield* addClusterLogs(files, patterns, context);
    const reader = format.read!(options);
    let line = 1;
    for (const file of files) {
      const { path = '' } = file;
      if (LOG_FORMATS.has(format.id)) {
        reader.feed(encodeUtf8(headerOf(path)));
        line++;
      }
      starts.push({ path, line });
      for (const block of file.blocks()) {
        const text = block.endsWith('\n') ? block : `${block}\n`;
        line += countLines(text);
        yield reader.feed(encodeUtf8(text));
      }
    }
    reader.finish(context.holes());
    inner = reader;
  });
  const current = (): TraceReader => inner ?? outer;
  const withFiles = (notes: readonly string[]): string[] => notes.map((note) => noteInFiles(note, starts));
  return {
    get trace() {
      return current().trace;
    },
    get problems() {
      return inner?.problems.map((problem) => problemInFile(problem, starts)) ?? outer.problems;
    },
    get moreProblems() {
      return current().moreProblems;
    },
    get missing() {
      return [...new Set([...withFiles(inner?.missing ?? []), ...outer.missing])];
    },
    get executions() {
      return current().executions;
    },
    get times() {
      return current().times;
    },
    get lanes() {
      return current().lanes;
    },
    get fraction() {
      return inner === undefined ? outer.fraction * 0.2 : 0.2 + inner.fraction * 0.8;
    },
    feed: outer.feed,
    finish: outer.finish,
    step() {
      if (inner === undefined) return outer.step() && inner === undefined;
      if (!isInnerDone && (isInnerDone = inner.step())) {
        const { holes, recordedHoles = [] } = inner.trace;
        setFacts(inner.trace, { holes: withFiles(holes), recordedHoles: withFiles(recordedHoles) });
      }
      return isInnerDone;
    },
  };
}

interface Selection {
  readonly format: Format;
  readonly files: readonly StoredFile[];
}

/**
 * Chooses the format, the files that have it and their patterns, and reports the other files. For example, two etcd
 * logs, an empty log and a PNG give a cluster log with the three logs and etcd's patterns. The PNG is reported.
 */
function* selectFiles(
  all: readonly StoredFile[],
  options: ReadOptions,
  registry: Registry,
  { error, hole, note }: ReadContext,
): Generator<void, (Selection & { readonly patterns: readonly LogPatterns[] }) | undefined> {
  const { patterns: userPatterns = [], reportOnly = false } = options;
  const nonEmpty = all.filter((file) => /\S/.test(headText(file)));
  const texts = nonEmpty.filter((file) => !headText(file).startsWith(NOT_TEXT));
  if (texts.length === 0) return void error(`the files are ${nonEmpty.length === 0 ? 'empty' : 'not text'}`);
  const requested = requestedFormat(options, registry);
  const formats: (Format | undefined)[] = [];
  for (const file of texts) yield void formats.push(requested ?? registry.detect(headOfFile(file), userPatterns));
  for (const file of texts.filter((each, n) => formats[n] === undefined && isTruncatedStart(each)))
    hole(`${file.path} is truncated: it ends inside a JSON value.`);
  const logs = texts.filter((_, n) => isLog(formats[n]) || formats[n]!.isGuess === true);
  const patterns = (requested?.id ?? CLUSTER_LOG) === CLUSTER_LOG ? yield* selectPatterns(logs, userPatterns) : [];
  if (patterns.length === 0 && !formats.some(Boolean) && haveVectorClocks(texts)) formats.fill(registry.byId('shiviz'));
  const unguessed = formats.map((format) => (patterns.length > 0 && format?.isGuess === true ? undefined : format));
  // The patterns of other nodes can show that a file is a log.
  const causes = texts.map((file, n) =>
    formats[n] || patterns.length > 0 ? undefined : causeOfRefusal(file, registry),
  );
  if (!causes.includes(undefined)) return void error(causes[0]!);
  const isReadable = (_: unknown, n: number): boolean => causes[n] === undefined;
  let { format, files } = requested
    ? { format: requested, files: texts }
    : commonFormat(texts.filter(isReadable), unguessed.filter(isReadable), registry);
  if (requested === undefined && (LOG_FORMATS.has(format.id) || (reportOnly && format.isGuess === true))) {
    const keepsFormat =
      patterns.length === 0 && !reportOnly && (format.id === 'maelstrom' || (yield* hasMessages(files, format)));
    if (patterns.length === 0) for (const { file } of userPatterns) note(`No pattern of ${file} matches a line.`);
    if (!keepsFormat) {
      format = registry.byId(CLUSTER_LOG)!;
      files = all.filter((file) => files.includes(file) || !nonEmpty.includes(file));
    }
  }
  if (files.length > 1 && !LOG_FORMATS.has(format.id) && !isConcatenable(format))
    return void error(`each of these files is a whole run (${format.title}); open one of them`);
  const omitted = nonEmpty.filter((file) => !files.includes(file));
  if (omitted.length > 0) hole(omittedText(omitted));
  return { format, files, patterns };
}

/** A pattern or a delimiter implies a log with vector clocks. */
function requestedFormat({ filesFormat, pattern, delimiter }: ReadOptions, registry: Registry): Format | undefined {
  const id = filesFormat ?? ((pattern ?? delimiter) === undefined ? undefined : 'shiviz');
  return id === undefined || id === 'files' ? undefined : registry.byId(id);
}

/** Vector clocks may be evident only in the logs of several hosts together. */
function haveVectorClocks(files: readonly StoredFile[]): boolean {
  if (files.length < 2) return false;
  const starts = files.flatMap((file) => firstItems(linesOf(file), LINES_PER_HOST));
  return looksLikeShiviz(starts.join('\n')) > 0;
}

function omittedText(omitted: readonly StoredFile[]): string {
  const paths = omitted.slice(0, MAX_LISTED_FILES).map(({ path }) => path);
  const list = paths.join(', ') + (omitted.length > MAX_LISTED_FILES ? ', …' : '');
  const verb = omitted.length === 1 ? 'is' : 'are';
  return `${countText(omitted.length, 'file')} in another format ${verb} not drawn: ${list}.`;
}

/** Like the head of a single file, it can be extended. */
function headOfFile(file: StoredFile): FileHead {
  const text = headText(file);
  const extend = memoize<void, FileHead>(() => {
    const long = textOf(file, HEAD_BYTES).slice(0, HEAD_BYTES);
    return Object.assign(headOfText(long), { isPartial: long.length === HEAD_BYTES });
  });
  return Object.assign(headOfText(text), { extend: text.length < QUICK_BYTES ? undefined : extend });
}

/** Returns why an undetected file is no log either: it is one JSON document, or the error of a server. */
function causeOfRefusal(file: StoredFile, registry: Registry): string | undefined {
  const head = headOfFile(file);
  // A list can have the records of a log, and so can a single line.
  const isDocument = head.values.length === 1 && isJsonObject(head.values[0]) && head.text.trim().includes('\n');
  if (!isDocument && refuseResponse(head) === undefined) return undefined;
  const { message, isLog: mayBeLog } = registry.explain(head);
  return mayBeLog === true ? undefined : `${file.path ?? 'the file'}: ${message}`;
}

function headText(file: StoredFile): string {
  return textOf(file, QUICK_BYTES).slice(0, QUICK_BYTES);
}

/** A JSON file that ends before the keys of its format would pass for a log. */
function isTruncatedStart(file: StoredFile): boolean {
  const head = headText(file);
  return head.length < QUICK_BYTES && isTruncatedJson(head);
}

/** The log of one node is often not detected on its own. */
function isLog(format: Format | undefined): boolean {
  return format === undefined || LOG_FORMATS.has(format.id);
}

/** Returns the format that most files have. */
function commonFormat(
  files: readonly StoredFile[],
  formats: readonly (Format | undefined)[],
  registry: Registry,
): Selection {
  const others = new Map<Format, number>();
  for (const format of formats) if (!isLog(format)) others.set(format!, (others.get(format!) ?? 0) + 1);
  const logs = files.filter((_, n) => isLog(formats[n]));
  const undetected = formats.filter((format) => format === undefined).length;
  const [other, count = 0] = [...others].sort((a, b) => b[1] - a[1])[0] ?? [];
  if (other === undefined || count <= logs.length - (count > 1 && isConcatenable(other) ? undetected : 0))
    return { format: registry.byId(logFormatOf(logs, formats))!, files: logs };
  const fits = (format: Format | undefined): boolean =>
    format === other || (format === undefined && other.id === 'shiviz');
  return { format: other, files: files.filter((_, n) => fits(formats[n])) };
}

function isConcatenable({ id, hasSpans }: Format): boolean {
  return hasSpans === true || CONCATENABLE.has(id);
}

function logFormatOf(files: readonly StoredFile[], formats: readonly (Format | undefined)[]): string {
  if (formats.some((format) => format?.id === 'maelstrom')) return 'maelstrom';
  const hasFields = (file: StoredFile): boolean => {
    const sample = firstItems(fieldRecords([{ text: headText(file), offset: 0, source: undefined }]), SAMPLE_LINES);
    return sample.filter((record) => record?.members !== undefined).length * 2 > sample.length;
  };
  return files.some(hasFields) ? 'field-log' : 'log';
}

function startOf(line: number, starts: readonly Start[]): Start | undefined {
  return starts.filter((start) => start.line <= line).at(-1);
}

/** An error at the very start concerns all files, so it keeps its position. */
function problemInFile(problem: Problem, starts: readonly Start[]): Problem {
  const { severity, line, column, endLine, endColumn } = problem;
  const start = severity === 'error' && line === 1 && column === 1 ? undefined : startOf(line, starts);
  if (start === undefined) return problem;
  const [first, last] = [line - start.line + 1, endLine - start.line + 1];
  return { ...problem, inFile: { file: start.path, line: first, column, endLine: last, endColumn } };
}

/** Replaces the line numbers in a note, as in “lines 4, 9”, with positions such as `n1.log:3`. */
function noteInFiles(note: string, starts: readonly Start[]): string {
  const positionOf = (digits: string): string => {
    const start = startOf(Number(digits), starts);
    return start === undefined ? digits : `${start.path}:${Number(digits) - start.line + 1}`;
  };
  return note.replace(/\b[Ll]ines? (\d+(?:, \d+)*)\b/g, (_, numbers: string) => numbers.replace(/\d+/g, positionOf));
}
