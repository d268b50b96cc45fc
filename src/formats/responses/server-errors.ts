/** Explains a saved response of a tracing server that contains an error or an empty result instead of a trace. */
import type { FileHead } from '../format';
import { asJsonObject, firstOf, isJsonObject, listOf, stringOf } from '../plain';
import type { JsonObject } from '../plain';
import { anyOf } from '../../spans/patterns';

export const EMPTY_RESULT = 'the result is empty: it has no spans; check the trace ID and the time range of the query';
const MAX_MESSAGE_CHARS = 300;
/** The members of error bodies. An object with any other member is data, such as a log record with an `error`. */
const ERROR_BODY_KEY = anyOf(
  /^(?:errors?|error_description|messages?|details?|title|(?:status_?)?code|status(?:line)?|(?:__)?type)$/i,
  /^(?:data|total|limit|offset|meta|extensions|path|timestamp|requestId|traceID|twitter|email|statuspage)$/i,
);
/** A plain-text error of Tempo, Zipkin, a proxy or a command-line client. */
const TEXT_ERROR = anyOf(
  /\bnot found\b|\bunauthorized\b|\bforbidden\b|no org id|missing tenant|bad (?:request|gateway)|too many requests/i,
  /service unavailable|gateway time-?out|internal server error|upstream connect error/i,
  /\btrace ?ids?\b.*\b(?:should|must|can only)\b|invalid trace ?id|^An error occurred \(/i,
);

/** Returns why a response has no trace, or undefined if the file is not such a response. */
export function refuseResponse({ text, values }: FileHead): string | undefined {
  if (values.length === 0) return refuseText(text.trim());
  if (values.length > 1) return undefined;
  const [body] = values;
  if (isEmptyResult(body) && errorMessages(asJsonObject(body)).length === 0) return emptyResultText(asJsonObject(body));
  const error = serverErrorOf(body);
  return error === undefined ? undefined : `the server returned an error instead of a trace: ${error}`;
}

/** Returns the quoted message of an error body, or undefined for any other value. */
export function serverErrorOf(body: unknown): string | undefined {
  if (!isJsonObject(body)) return undefined;
  if (!isEmptyResult(body) && !Object.keys(body).every((key) => ERROR_BODY_KEY.test(key))) return undefined;
  const messages = errorMessages(body);
  const bare = body['timestamp'] === undefined ? messageOf(body) : undefined;
  return messages.length > 0 ? quoted(messages.join('; ')) : bare === undefined ? undefined : quoted(bare);
}

/** Returns the messages under `error` or `errors`, which may accompany a partial result. */
export function errorMessages(body: JsonObject): string[] {
  return [body['error'], ...listOf(body['errors'])].flatMap((error) => {
    // Some servers put the name of the status into `error`, and the cause beside it.
    const parts = isJsonObject(error)
      ? [messageOf(error), causeOf(error)]
      : typeof error === 'string'
        ? [stringOf(error), stringOf(firstOf(body, ['message', 'error_description']))]
        : [];
    const message = [...new Set(parts)].filter((part) => part !== undefined).join(': ');
    return message === '' ? [] : [message];
  });
}

export function quoted(message: string): string {
  const line = message.replace(/\s+/g, ' ');
  return `“${line.length > MAX_MESSAGE_CHARS ? `${line.slice(0, MAX_MESSAGE_CHARS)}…` : line}”`;
}

function messageOf(error: JsonObject): string | undefined {
  const message = firstOf(error, ['msg', 'message', 'Message', 'reason', 'detail', 'title']);
  return stringOf(isJsonObject(message) ? message['message'] : message);
}

/** Returns the innermost cause in an error of Elasticsearch or Azure. */
function causeOf(error: JsonObject): string | undefined {
  let cause = asJsonObject(listOf(error['root_cause'])[0] ?? error['innererror'] ?? listOf(error['details'])[0]);
  while (isJsonObject(cause['innererror'])) cause = cause['innererror'];
  return messageOf(cause);
}

function isEmptyResult(body: unknown): boolean {
  if (Array.isArray(body)) return body.length === 0;
  const { data, hits, tables, trace, Traces: traces, spans } = asJsonObject(body);
  const isEmpty = (list: unknown): boolean => Array.isArray(list) && list.length === 0;
  const skywalking = asJsonObject(firstOf(asJsonObject(data), ['trace', 'queryTrace']));
  return (
    [data, asJsonObject(hits)['hits'], traces, spans, skywalking['spans']].some(isEmpty) ||
    (Array.isArray(tables) && tables.every((table) => isEmpty(asJsonObject(table)['rows']))) ||
    (isJsonObject(trace) && Object.keys(trace).length === 0)
  );
}

function emptyResultText(body: JsonObject): string {
  const [unprocessed] = listOf(body['UnprocessedTraceIds']);
  if (typeof unprocessed === 'string') return `the server did not process the trace ${quoted(unprocessed)}`;
  const message = stringOf(body['message']);
  return message === undefined ? EMPTY_RESULT : `the result is empty: ${quoted(message)}`;
}

function refuseText(text: string): string | undefined {
  if (/^<(?:!doctype html|html)\b/i.test(text)) {
    const title = /<title[^>]{0,200}>([^<]{1,200})</i.exec(text)?.[1]?.trim();
    return `this is a web page${title ? `, ${quoted(title)}` : ''}, not a trace; check the URL and the credentials`;
  }
  // A line that starts with a date or a time belongs to a log.
  const isError = text.length <= MAX_MESSAGE_CHARS && !/\n|^\W?(?:\d{4}[-/]|\d\d:)/.test(text) && TEXT_ERROR.test(text);
  return isError ? `the server returned an error instead of a trace: ${quoted(text)}` : undefined;
}
