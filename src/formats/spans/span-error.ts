/** The error of a failed span, and the text of its log lines. */
import { errorLine } from '../../explain/result/text';
import type { Plain, PlainObject } from '../../trace/trace';
import type { Span, SpanNote } from './span';

export interface SpanError {
  readonly type: string | undefined;
  readonly message: string | undefined;
}

/** Event names that readers use if the file has none. */
const PLACEHOLDER_NAMES: ReadonlySet<string> = new Set(['', 'event', 'log']);

export function hasFailed({ failed, attributes }: Span): boolean {
  return failed || asText(attributes['error.type']) !== undefined;
}

/** Returns the error of a failed span. `logs` are the log records that refer to the span. */
export function spanError(span: Span, logs: readonly SpanNote[] = []): SpanError {
  const { attributes, notes } = span;
  const first = (read: (fields: PlainObject) => Plain | undefined): string | undefined =>
    firstIn(notes, read) ?? asText(read(attributes)) ?? firstIn(logs, read);
  const errorType = asText(attributes['error.type']);
  return {
    type: first((fields) => fields['exception.type']) ?? errorType,
    message:
      first((fields) => fields['exception.message']) ??
      asText(span.message) ??
      first((fields) => (asText(fields['level'])?.toLowerCase() === 'error' ? fields['error'] : undefined)) ??
      asText(attributes['error.message']) ??
      errorType,
  };
}

/** Returns the error of a span as one line, such as `KeyError: 'CHF'`. Undefined if it succeeded or gives no reason. */
export function errorText(span: Span, logs?: readonly SpanNote[]): string | undefined {
  return hasFailed(span) ? errorLine(spanError(span, logs)) : undefined;
}

/** Returns the text of a span event or log record. If its name is generic, the text comes from its fields. */
export function logText({ text, fields }: SpanNote): string {
  if (text === 'exception')
    return errorLine({ type: asText(fields['exception.type']), message: asText(fields['exception.message']) }) ?? text;
  return PLACEHOLDER_NAMES.has(text) ? (asText(fields['event']) ?? asText(fields['message']) ?? text) : text;
}

function firstIn(notes: readonly SpanNote[], read: (fields: PlainObject) => Plain | undefined): string | undefined {
  for (const { fields } of notes) {
    const text = asText(read(fields));
    if (text !== undefined) return text;
  }
  return undefined;
}

function asText(value: Plain | undefined): string | undefined {
  return typeof value === 'number' ? String(value) : typeof value === 'string' && value !== '' ? value : undefined;
}
