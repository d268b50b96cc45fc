/**
 * Reader for the JSON formats with spans. It applies the rules that all of them share: every record is converted,
 * ignored by design or reported with its position, and a partial response is reported.
 */
import type { ReadOptions, TraceReader } from '../format';
import type { JsonReviver, JsonStream } from '../io/json-stream';
import { jsonInput, reportJsonErrors } from '../io/reader';
import type { ReadContext } from '../io/reader';
import { withDecoding } from '../io/with-decoding';
import { REFUSED, createSpansReader } from '../spans/read';
import type { LogsOf } from '../spans/read';
import type { Span } from '../../spans/span';
import { resolveParents } from './parents';
import type { InheritsProcess } from './parents';
import { reportPartialResponses } from './partial';
import { serverErrorOf } from './server-errors';
import { hasOtherSpans, wrappedDocuments } from './wrapped';
import type { IsDocument } from './wrapped';

/** The functions through which a format accounts for the input that it does not convert. */
export interface Records extends Pick<ReadContext, 'ignore' | 'note' | 'hole'> {
  /** Reports why the file cannot be read. The spans so far are discarded. */
  refuse(reason: string): void;
  /** Returns false for a value that the end of the file truncates. */
  isComplete(value: unknown): boolean;
  /** Reports the next item of a list of spans as invalid. */
  skipSpan(): void;
  /** Accounts for the next item of a list of spans, which was merged into another span. */
  countMerged(): void;
  /** Reports a record of another format. `index` counts the records of the file from 0. */
  skipRecord(record: unknown, index: number): void;
  /** Returns the documents that a value has under any key, or else the value itself. */
  unwrap(value: unknown, isDocument: IsDocument): readonly unknown[];
}

export interface SpanSource {
  readonly id: string;
  /** The name of the format in messages. */
  readonly name: string;
  readonly spansOf: (values: readonly unknown[], records: Records) => Iterable<Span>;
  readonly inheritsProcess?: InheritsProcess | undefined;
  readonly revive?: JsonReviver;
  readonly logsOf?: LogsOf<JsonStream>;
}

export function createResponseReader(source: SpanSource, options: ReadOptions): TraceReader {
  function* read(json: JsonStream, context: ReadContext): Generator<Span> {
    reportJsonErrors(json, context);
    reportPartialResponses(json.values, context);
    let count = 0;
    for (const span of readRecords(source, context, (records) => source.spansOf(json.values, records), json)) {
      count++;
      yield span;
    }
    if (json.truncated.size > 0) context.hole(`The file ends in the middle of span ${count + 1}.`);
  }
  return withDecoding(createSpansReader(source.id, options, jsonInput(source.revive), read, source.logsOf));
}

/** Yields the valid spans of a file, and reports the other records with their positions. */
export function readRecords(
  { name, inheritsProcess }: Pick<SpanSource, 'name' | 'inheritsProcess'>,
  context: ReadContext,
  spansOf: (records: Records) => Iterable<Span>,
  json?: JsonStream,
): Iterable<Span> {
  return resolveParents(validSpans(name, context, spansOf, json), inheritsProcess);
}

function* validSpans(
  name: string,
  context: ReadContext,
  spansOf: (records: Records) => Iterable<Span>,
  json: JsonStream | undefined,
): Generator<Span> {
  const isComplete = (value: unknown): boolean => json?.truncated.has(value) !== true;
  /** The line of each top-level value, if the file has several. */
  let lines: ReadonlyMap<unknown, number> | undefined;
  let position = 0;
  const unwrapped: (readonly unknown[])[] = [];
  let hasOtherFormat = false;
  const records: Records = {
    isComplete,
    ignore: context.ignore,
    note: context.note,
    hole: context.hole,
    refuse: (reason) => context.problems.add({ severity: 'error', code: REFUSED, line: 1, column: 1, message: reason }),
    skipSpan: () => context.skip({ span: ++position }, `this is not a span of ${name}`),
    countMerged: () => void position++,
    unwrap(value, isDocument) {
      const documents = wrappedDocuments(value, isDocument);
      if (documents.length === 0 || documents[0] === value) return [value];
      unwrapped.push(documents);
      hasOtherFormat ||= hasOtherSpans(value, new Set(documents));
      return documents;
    },
    skipRecord(record, index) {
      if (!isComplete(record)) return;
      const error = serverErrorOf(record);
      const reason = error === undefined ? `this is not a span of ${name}` : `the server returned an error: ${error}`;
      lines ??= new Map(
        json !== undefined && json.values.length > 1 ? json.values.map((value, n) => [value, json.lines[n]!]) : [],
      );
      context.skip(
        (typeof record === 'object' && record !== null ? lines.get(record) : undefined) ?? { record: index + 1 },
        reason,
      );
    },
  };
  const untimed: number[] = [];
  let hasTimes = false;
  for (const span of spansOf(records)) {
    if (span.start === undefined && span.id === '') {
      records.skipSpan();
      continue;
    }
    position++;
    if (span.start === undefined) untimed.push(position);
    else hasTimes = true;
    yield span;
  }
  reportPartialResponses(unwrapped.flat(), context);
  if (hasOtherFormat)
    context.hole(`Only the spans of ${name} are read. Save the spans of the other format in a file of their own.`);
  const reason = 'the start time is missing or invalid';
  for (const n of hasTimes ? untimed : [])
    context.problems.add({
      severity: 'warning',
      code: 'format',
      line: 1,
      column: 1,
      message: `span ${n}: ${reason}`,
      reason,
    });
}
