/** Reader for rows of spans in CSV or TSV. */
import { createHiddenField } from '../../base/structures/hidden-field';
import type { Format } from '../format';
import { numberedRowsOfCsv, reportMissingEnd } from '../io/csv';
import { textInput } from '../io/reader';
import type { ReadContext } from '../io/reader';
import { QUICK_BYTES } from '../io/sniff';
import { withDecoding } from '../io/with-decoding';
import { isJsonObject } from '../plain';
import type { JsonObject } from '../plain';
import { readRecords } from '../responses/reader';
import { EMPTY_RESULT } from '../responses/server-errors';
import type { Span } from '../../spans/span';
import { createSpansReader } from '../spans/read';
import { TOO_MANY_SPANS, hasTooManyRows } from '../spans/span-limit';
import { rowOf } from './columns';
import { isComplete } from './find-rows';
import { TABLE, spansOfRows } from './read-rows';
import { likelihoodOfRows, refuseUntimed } from './rows';

/** A title or a query can precede the header. */
const MAX_HEADER_LINE = 20;
const TRACE_COLUMN = /^[\w. ]{0,13}trace[ _.-]?id$/i;
/** A store of logs has each span as JSON in one column. */
const MESSAGE_COLUMN = /^@?message$/i;
/** How databases export a missing value. */
const NULLS = ['', '\\N', 'NULL', 'null'];

export const spanRowsCsv: Format = {
  id: 'rows-csv',
  title: 'Rows of spans (CSV)',
  extensions: ['csv', 'tsv'],
  hasSpans: true,
  read: (options) =>
    withDecoding(
      createSpansReader('rows', options, textInput(), (file, context) => {
        if (hasTooManyRows(file.text)) {
          context.error(TOO_MANY_SPANS);
          return [];
        }
        reportMissingEnd(file, context);
        return spansIn(file.text, context);
      }),
    ),
  detect: ({ text }) => (likelihoodOfRows(sampleOf(text)) > 0 ? 0.85 : 0),
  refuse: ({ text }) => (isOnlyHeader(text) ? EMPTY_RESULT : refuseUntimed(sampleOf(text))),
};

function spansIn(text: string, context: ReadContext): Iterable<Span> {
  const lines = createHiddenField<object, number>();
  return readRecords({ name: TABLE }, context, (records) =>
    spansOfRows(
      () => objectsIn(text, (object, line) => lines.set(object, line)),
      {
        ...records,
        skipRecord(record, index) {
          const line = isJsonObject(record) ? lines.get(record) : undefined;
          if (line === undefined) records.skipRecord(record, index);
          else context.skip(line, `this is not a span of ${TABLE}`);
        },
      },
      context.options,
    ),
  );
}

/** Detection runs on every file, so it parses only a text that names the ID of a span. */
function sampleOf(text: string): Iterable<JsonObject> {
  const sample = text.slice(0, QUICK_BYTES).replaceAll('\r', '\n');
  return /^\s*[[{]/.test(sample) || !/trace[ _.-]?id/i.test(sample) ? [] : objectsIn(sample);
}

function isOnlyHeader(text: string): boolean {
  const header = text.trim();
  if (header.length > QUICK_BYTES || /[\r\n{]/.test(header)) return false;
  return [...numberedRowsOfCsv(header)].some(({ cells }) => namesSpanColumns(cells));
}

/** Yields an object for each row below a header. It is empty if the row does not have the cells of that header. */
function* objectsIn(text: string, onObject?: (object: JsonObject, line: number) => void): Generator<JsonObject> {
  let header: readonly string[] | undefined;
  for (const { line, cells } of numberedRowsOfCsv(text)) {
    // Each of several concatenated files has its header.
    if (namesSpanColumns(cells) || namesMessageColumn(cells, header)) header = cells;
    else if (header !== undefined) {
      const object = objectOf(header, cells);
      onObject?.(object, line);
      yield object;
    } else if (line >= MAX_HEADER_LINE) return;
  }
}

function objectOf(header: readonly string[], cells: readonly string[]): JsonObject {
  const fits = header.every((name, n) => name === '' || n < cells.length) && !cells.slice(header.length).some(Boolean);
  if (!fits) return {};
  const object: Record<string, string | null> = {};
  header.forEach((name, n) => {
    if (name !== '' && name !== '__proto__') object[name] = NULLS.includes(cells[n]!) ? null : cells[n]!;
  });
  return object;
}

function namesSpanColumns(cells: readonly string[]): boolean {
  return (
    cells.some((cell) => TRACE_COLUMN.test(cell)) &&
    isComplete(rowOf(Object.fromEntries(cells.map((cell) => [cell, cell]))))
  );
}

function namesMessageColumn(cells: readonly string[], header: readonly string[] | undefined): boolean {
  if (header !== undefined) return header.every((name, n) => name === cells[n]);
  return cells.some((cell) => MESSAGE_COLUMN.test(cell));
}
