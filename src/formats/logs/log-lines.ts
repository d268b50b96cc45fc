/** The lines of a log, or of the joined logs of several nodes, with the container or file that each comes from. */
import { grouped } from '../../base/wording/count';
import { nodeNamesOf, splitJoined } from '../io/joined';
import type { JoinedFile } from '../io/joined';
import type { ReadOptions, TraceReader } from '../format';
import { outputLines } from '../io/line-prefix';
import { createReader, textInput } from '../io/reader';
import type { ReadContext, ReadJob } from '../io/reader';
import { withDecoding } from '../io/with-decoding';

export interface LogLine {
  /** 1-based line number in the text. */
  readonly number: number;
  readonly source: LogSource | undefined;
  /** The time that the container runtime added. */
  readonly time: string | undefined;
  readonly text: string;
}

/** The origin of a line. All lines of one origin share one object. */
export interface LogSource {
  /** The name of a file without its extension, of a container, or `pod/container`. */
  readonly name: string;
  /** True for a container, which is one process. The log of one process can span several files. */
  readonly isContainer: boolean;
}

export interface LogFile {
  /** Undefined unless the text joins several files. */
  readonly path?: string | undefined;
  readonly source: LogSource | undefined;
  /** The number of lines that precede this file. */
  readonly offset: number;
  readonly text: string;
}

/** The limits of a log. They keep the memory for reading a logfmt log under 1 GB. */
const MAX_CHARS = 128 * 1024 * 1024;
const MAX_LINES = 1_000_000;

/** Creates a reader that passes the text of a log, within the limits, to `read`. */
export function createLogReader(id: string, options: ReadOptions, read: ReadJob<string>): TraceReader {
  return withDecoding(
    createReader(id, options, textInput(MAX_CHARS), ({ text, isTruncated }, context) =>
      read(withinLimits(text, isTruncated, context), context),
    ),
  );
}

function withinLimits(text: string, isTruncated: boolean, { hole }: ReadContext): string {
  let [lines, end] = [0, 0];
  for (let feed = text.indexOf('\n'); feed >= 0 && lines < MAX_LINES; feed = text.indexOf('\n', end)) {
    lines++;
    end = feed + 1;
  }
  if (!isTruncated && (lines < MAX_LINES || !/\S/.test(text.slice(end)))) return text;
  const limit = lines < MAX_LINES ? `${grouped(MAX_CHARS)} characters` : `${grouped(MAX_LINES)} lines`;
  hole(`A log can have at most ${limit}. The rest of this log is not drawn.`);
  return end === 0 ? text : text.slice(0, end);
}

export function logFiles(text: string): LogFile[] {
  return withSources(splitJoined(text.replaceAll('\0', '')));
}

export function withSources(files: readonly JoinedFile[]): LogFile[] {
  const sourceOf = createSources(false);
  const names = nodeNamesOf(files.map(({ path = '' }) => path));
  return files.map((file, n) => ({ ...file, source: file.path === undefined ? undefined : sourceOf(names[n]!) }));
}

/** Yields the lines that have content. Blank lines and Markdown code fences are omitted. */
export function* logLines(files: readonly LogFile[]): Generator<LogLine> {
  const containerOf = createSources(true);
  for (const file of files) {
    for (const { number, source, container, time, text } of outputLines(file.text)) {
      if (text.trim() === '' || text.startsWith('```')) continue;
      yield {
        number: file.offset + number,
        source:
          source === undefined ? file.source : containerOf(container === undefined ? source : `${source}/${container}`),
        time,
        text,
      };
    }
  }
}

function createSources(isContainer: boolean): (name: string) => LogSource {
  const sources = new Map<string, LogSource>();
  return (name) => sources.get(name) ?? sources.set(name, { name, isContainer }).get(name)!;
}

const COMPOSE_STATUS = new RegExp(
  String.raw`^(?:Attaching to |\S+ exited with code \d|Gracefully stopping|\[\+\] ` +
    String.raw`| ?\S? ?(?:Container|Network) \S+ +\w+(?:ing|ed)\b)`,
);

/** True for a line that Docker Compose prints between the lines of the containers. */
export function isComposeStatus(text: string): boolean {
  return COMPOSE_STATUS.test(text);
}

/** Returns the first `count` items. */
export function firstItems<T>(items: Iterable<T>, count: number): T[] {
  const first: T[] = [];
  for (const item of items) if (first.push(item) === count) break;
  return first;
}
