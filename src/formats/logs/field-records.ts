/** Splits a structured log into records: JSON objects, logfmt (`node=a event=send to=b`), or CSV with a header row. */
import type { Position } from '../io/accounting';
import { numberedRowsOfCsv } from '../io/csv';
import { createJsonStream } from '../io/json-stream';
import { parseJson } from '../io/json-values';
import { splitLoggerPrefix } from '../io/line-prefix';
import { encodeUtf8 } from '../../base/files/utf8';
import { isJsonObject, jsonObjectsIn } from '../plain';
import type { JsonObject } from '../plain';
import { splitTimestamp } from '../shiviz/clock-line';
import { firstItems, logLines } from './log-lines';
import type { LogFile, LogSource } from './log-lines';

export interface FieldRecord {
  readonly position: Position;
  readonly source: LogSource | undefined;
  /** The time that the container runtime added. */
  readonly time: string | undefined;
  /** Undefined for a line without fields. */
  readonly members: JsonObject | undefined;
  /** The line. It is much smaller than `members`, which `parseFields` restores from it. */
  readonly text: string | undefined;
}

const PAIR = /\s*([\w.@-]+)=("(?:[^"\\]|\\.)*"|(?:map)?\[[^\]]*\]|\{[^}]*\}|\S*)/y;
const STARTS_WITH_PAIR = /^\s*[\w.@-]+=/;
const MIN_FIELDS = 2;
const MAX_LOGFMT_CHARS = 20_000;
const SAMPLE_LINES = 200;
/** Number of rows searched for the header, which may follow a title. */
const HEADER_SEARCH_ROWS = 5;
const COLUMN = /^[A-Za-z_@][\w @.()-]{0,40}$/;
/** Matches the start of a JSON array or of an object that spans several lines. */
const JSON_DOCUMENT = /^\s*(?:\[\s*\{|\{[^\S\n]*\n|\{[^\n]*[,[{][^\S\n]*\n[^\S\n]+["{]|\{[^\n]*\} ?\{")/;

/** Yields the records of the files, and undefined after each slice of work on a large JSON document. */
export function* fieldRecords(files: readonly LogFile[]): Generator<FieldRecord | undefined> {
  for (const file of files) {
    if (JSON_DOCUMENT.test(file.text.slice(0, 10_000))) {
      yield* documentRecords(file);
      continue;
    }
    const sample = firstItems(logLines([file]), SAMPLE_LINES);
    const hasFields = sample.some(({ text }) => parseFields(text) !== undefined);
    const table = hasFields ? undefined : tableRecords(file);
    if (table !== undefined) yield* table;
    else
      for (const { number, source, time, text } of logLines([file]))
        yield { position: number, source, time, members: parseFields(text), text };
  }
}

/** Parses a line of JSON or logfmt. The time and the last name in a logger prefix become fields. */
export function parseFields(line: string): JsonObject | undefined {
  if (line[0] === '{') return parseObject(line);
  if (STARTS_WITH_PAIR.test(line)) return parseLogfmt(line);
  const timestamp = splitTimestamp(line);
  const { time = timestamp?.time, tags, rest } = splitLoggerPrefix((timestamp?.rest ?? line).trimStart());
  const members = rest[0] === '{' ? parseObject(rest) : parseLogfmt(rest.replace(/^\[?[A-Z]{3,7}\]?\s/, ''));
  const logger = tags.at(-1);
  return (
    members && { ...(time === undefined ? {} : { time }), ...(logger === undefined ? {} : { logger }), ...members }
  );
}

function parseObject(text: string): JsonObject | undefined {
  const json = text.trimEnd().replace(/,$/, '');
  if (!json.endsWith('}')) return undefined;
  try {
    const value = parseJson(json);
    return isJsonObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function parseLogfmt(line: string): JsonObject | undefined {
  if (line.length > MAX_LOGFMT_CHARS) return undefined;
  const text = line.trimEnd();
  const members: { [name: string]: string } = {};
  let count = 0;
  for (PAIR.lastIndex = 0; PAIR.lastIndex < text.length; count++) {
    const pair = PAIR.exec(text);
    if (pair === null) return undefined;
    const value = pair[2]!;
    members[pair[1]!] = value[0] === '"' ? value.slice(1, -1).replace(/\\(["\\])/g, '$1') : value;
  }
  return count < MIN_FIELDS ? undefined : members;
}

function* documentRecords({ text, source, offset }: LogFile): Generator<FieldRecord | undefined> {
  const json = createJsonStream();
  json.feed(encodeUtf8(text));
  json.finish();
  while (!json.step()) yield undefined;
  let record = 0;
  for (const members of jsonObjectsIn(json.values)) {
    const isComplete = !json.truncated.has(members);
    yield {
      position: { record: ++record },
      source,
      time: undefined,
      members: isComplete ? members : undefined,
      text: undefined,
    };
  }
  for (const { line } of json.errors)
    yield { position: offset + line, source, time: undefined, members: undefined, text: undefined };
}

/** Returns undefined if the file has no header row. */
function tableRecords({ text, source, offset }: LogFile): Iterable<FieldRecord> | undefined {
  const header = firstItems(numberedRowsOfCsv(text), HEADER_SEARCH_ROWS).find(
    ({ cells }) =>
      cells.filter((cell) => cell !== '').length >= MIN_FIELDS &&
      cells.every((cell) => cell === '' || COLUMN.test(cell)),
  );
  if (header === undefined) return undefined;
  const columns = header.cells;
  return (function* records() {
    for (const { line, cells } of numberedRowsOfCsv(text)) {
      // The header is repeated in concatenated files.
      if (line <= header.line || cells.every((cell, n) => cell === columns[n])) continue;
      const members =
        cells.length === columns.length
          ? Object.fromEntries(columns.flatMap((name, n) => (name === '' ? [] : [[name, cells[n]]])))
          : undefined;
      yield { position: offset + line, source, time: undefined, members, text: undefined };
    }
  })();
}
