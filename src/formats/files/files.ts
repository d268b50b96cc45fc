/**
 * Reader for the joined files of one run, usually one log per node. It detects their common format, passes them to the
 * reader of that format, and translates the positions in its reports back to the files.
 */
import { countText } from '../../base/count';
import type { Problem } from '../../base/problem';
import { CLUSTER_LOG } from '../../trace/cluster/report';
import { selectPatterns } from '../cluster/select';
import type { FileHead, Format, ReadOptions, TraceReader } from '../format';
import { createReader, textInput } from '../io/reader';
import type { ReadContext } from '../io/reader';
import { QUICK_BYTES, headOfText } from '../io/sniff';
import { encodeUtf8 } from '../../base/utf8';
import { withDecoding } from '../io/with-decoding';
import { fieldRecords } from '../logs/field-records';
import { firstItems, withSources } from '../logs/log-lines';
import { hasMessages } from './has-messages';
import { MAX_JOINED_MB, NOT_TEXT, countLines, headerOf, isJoined, splitJoined } from './joined';
import type { JoinedFile } from './joined';

/** The functions of the format registry, which itself imports this file. */
export interface Registry {
  detect(head: FileHead): Format | undefined;
  byId(id: string): Format | undefined;
}

/** The formats whose readers take the node names from the file headers. */
const LOG_FORMATS: ReadonlySet<string> = new Set(['maelstrom', 'json-log', 'field-log', 'log', CLUSTER_LOG]);
/** The formats, besides those with spans, whose files can be concatenated. */
const CONCATENABLE: ReadonlySet<string> = new Set(['shiviz', 'raft-ndjson', 'jsonl']);
const CHUNK_BYTES = 256 * 1024;
const SAMPLE_LINES = 200;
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
  const outer = createReader('files', options, textInput(MAX_JOINED_MB * 1024 * 1024), function* read(input, context) {
    if (input.isTruncated) context.hole(`The files have more than ${MAX_JOINED_MB} MB. The rest is not drawn.`);
    const selection = yield* selectFiles(splitJoined(input.text), options, registry, context);
    if (selection === undefined) return;
    const { format, files } = selection;
    const reader = format.read!(options);
    let line = 1;
    for (const { path = '', text } of files) {
      const header = LOG_FORMATS.has(format.id) ? headerOf(path) : '';
      const content = text.endsWith('\n') ? text : `${text}\n`;
      starts.push({ path, line: (line += countLines(header)) });
      line += countLines(content);
      const bytes = encodeUtf8(header + content);
      for (let at = 0; at < bytes.length; at += CHUNK_BYTES) yield reader.feed(bytes.subarray(at, at + CHUNK_BYTES));
    }
    reader.finish();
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
      return [...withFiles(inner?.missing ?? []), ...outer.missing];
    },
    get holes() {
      return [...withFiles(inner?.holes ?? []), ...outer.holes];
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
      if (inner !== undefined) return (isInnerDone ||= inner.step());
      return outer.step() && inner === undefined;
    },
  };
}

interface Selection {
  readonly format: Format;
  readonly files: readonly JoinedFile[];
}

/** Chooses the format and the files that have it, and reports the other files. */
function* selectFiles(
  all: readonly JoinedFile[],
  { filesFormat, pattern, delimiter, patterns = [], asCluster = false }: ReadOptions,
  registry: Registry,
  { error, hole, note }: ReadContext,
): Generator<void, Selection | undefined> {
  const nonEmpty = all.filter(({ text }) => /\S/.test(text));
  const texts = nonEmpty.filter(({ text }) => !text.startsWith(NOT_TEXT));
  if (texts.length === 0) return void error(`the files are ${nonEmpty.length === 0 ? 'empty' : 'not text'}`);
  const id = filesFormat ?? ((pattern ?? delimiter) === undefined ? undefined : 'shiviz');
  const requested = id === undefined || id === 'files' ? undefined : registry.byId(id);
  let { format, files } = requested ? { format: requested, files: texts } : yield* commonFormat(texts, registry);
  if (requested === undefined && LOG_FORMATS.has(format.id)) {
    const isMatched = (yield* selectPatterns(withSources(files), patterns)).length > 0;
    const keepsFormat = !isMatched && !asCluster && (format.id === 'maelstrom' || (yield* hasMessages(files, format)));
    if (!isMatched) for (const { file } of patterns) note(`No rule of ${file} matches a line.`);
    if (!keepsFormat) {
      format = registry.byId(CLUSTER_LOG)!;
      files = all.filter((file) => files.includes(file) || !nonEmpty.includes(file));
    }
  }
  if (asCluster && format.id !== CLUSTER_LOG) return undefined;
  if (files.length > 1 && !LOG_FORMATS.has(format.id) && !isConcatenable(format))
    return void error(`each of these files is a whole run (${format.title}); open one of them`);
  const omitted = nonEmpty.filter((file) => !files.includes(file)).map(({ path }) => path);
  if (omitted.length > 0) {
    const list = omitted.slice(0, MAX_LISTED_FILES).join(', ') + (omitted.length > MAX_LISTED_FILES ? ', …' : '');
    const verb = omitted.length === 1 ? 'is' : 'are';
    hole(`${countText(omitted.length, 'file')} in another format ${verb} not drawn: ${list}.`);
  }
  return { format, files };
}

/** Returns the format that most files have. The log of one node is often not detected on its own. */
function* commonFormat(files: readonly JoinedFile[], registry: Registry): Generator<void, Selection> {
  const formats: (Format | undefined)[] = [];
  const others = new Map<Format, number>();
  for (const { text } of files) {
    const format = registry.detect(headOfText(text.slice(0, QUICK_BYTES)));
    formats.push(format);
    if (format !== undefined && !LOG_FORMATS.has(format.id)) others.set(format, (others.get(format) ?? 0) + 1);
    yield;
  }
  const logs = files.filter((_, n) => formats[n] === undefined || LOG_FORMATS.has(formats[n].id));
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

function logFormatOf(files: readonly JoinedFile[], formats: readonly (Format | undefined)[]): string {
  if (formats.some((format) => format?.id === 'maelstrom')) return 'maelstrom';
  const hasFields = ({ text }: JoinedFile): boolean => {
    const sample = firstItems(
      fieldRecords([{ text: text.slice(0, QUICK_BYTES), offset: 0, source: undefined }]),
      SAMPLE_LINES,
    );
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
