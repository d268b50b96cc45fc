/** Reads how a span ended: its statuses, whether it failed, and its error. */
import type { SpanError } from '../../trace/span-report/explanation';
import type { Plain, PlainObject } from '../../trace/trace';
import { withoutCaughtExceptions } from '../error-notes';
import { CONTENTLESS, GENERIC } from '../error-patterns';
import type { Span, SpanNote } from '../span';
import type { Result } from './span-facts';
import { FIELD, textAt } from './vocabulary';
import type { Fields } from './vocabulary';

/** The values of `rpc.grpc.status_code`, by number. */
const GRPC_STATUS_NAMES = [
  'OK',
  'CANCELLED',
  'UNKNOWN',
  'INVALID_ARGUMENT',
  'DEADLINE_EXCEEDED',
  'NOT_FOUND',
  'ALREADY_EXISTS',
  'PERMISSION_DENIED',
  'RESOURCE_EXHAUSTED',
  'FAILED_PRECONDITION',
  'ABORTED',
  'OUT_OF_RANGE',
  'UNIMPLEMENTED',
  'INTERNAL',
  'UNAVAILABLE',
  'DATA_LOSS',
  'UNAUTHENTICATED',
];
/** The gRPC statuses that the semantic conventions count as an error on both sides of a call. */
const RPC_ERROR = /^(?:UNKNOWN|DEADLINE_EXCEEDED|UNIMPLEMENTED|INTERNAL|UNAVAILABLE|DATA_LOSS)$/;
const OK_TAG = /^(?:STATUS_CODE_)?OK$/i;
/** The meaning of Envoy's response flags. */
const PROXY_FLAGS: ReadonlyMap<string, string> = new Map([
  ['UT', 'upstream request timeout'],
  ['UF', 'upstream connection failure'],
  ['UH', 'no healthy upstream'],
  ['UO', 'upstream overflow'],
  ['UC', 'upstream connection termination'],
  ['UR', 'upstream remote reset'],
  ['NR', 'no route configured'],
  ['DC', 'downstream connection termination'],
  ['SI', 'stream idle timeout'],
]);

export function readResult(span: Span, fields: Fields): Result {
  const { values } = fields;
  const code = values[FIELD.httpCode];
  const httpCode = typeof code === 'number' ? code : typeof code === 'string' ? Number.parseInt(code, 10) : NaN;
  const httpStatus = httpCode >= 100 ? textAt(fields, FIELD.httpCode) : undefined;
  const rpcStatus = values[FIELD.rpcCode] === undefined ? undefined : readRpcStatus(span, fields);
  const errorType = textAt(fields, FIELD.errorType);
  // OpenTracing instrumentation may record the status of a failure without the tag `error`.
  const hasServerError =
    (httpCode >= 500 && httpCode < 600) || (rpcStatus !== undefined && isRpcError(rpcStatus, span, fields));
  // Formats without a status field, such as those of Jaeger and Zipkin, have the status as a tag.
  const tag = textAt(fields, FIELD.status);
  const isOk = !span.failed && !hasServerError && (span.isOk === true || (tag !== undefined && OK_TAG.test(tag)));
  const hasStatus = isOk || (httpStatus ?? rpcStatus) !== undefined;
  const ending = hasStatus && span.kind === 'server' ? undefined : endingOf(span, fields);
  return {
    hasFailed: !isOk && (span.failed || hasServerError || errorType !== undefined || ending?.hasFailed === true),
    isOk,
    hasStatus,
    isRecorded: hasStatus || ending !== undefined || fields.dialects.traits.recordsFailures === true,
    httpCode,
    httpStatus,
    rpcStatus,
    trailerStatus: rpcStatusOf(values[FIELD.trailerCode]),
    rpcMessage: textAt(fields, FIELD.rpcMessage),
    databaseStatus: textAt(fields, FIELD.databaseCode),
    errorType,
    errorMessage: textAt(fields, FIELD.errorMessage),
    thrownType: textAt(fields, FIELD.thrownType),
    thrownMessage: textAt(fields, FIELD.thrownMessage) ?? ending?.reason,
    proxyFlags: textAt(fields, FIELD.proxyFlags),
  };
}

function readRpcStatus({ failed, notes }: Span, { values, dialects }: Fields): string | undefined {
  const { missingStatus, events } = dialects.traits;
  const status = rpcStatusOf(values[FIELD.rpcCode]);
  if (status !== missingStatus || failed) return status;
  return notes.some(({ text }) => events?.[text] === 'cancelled') ? 'CANCELLED' : status;
}

/** By the semantic conventions, each status but OK is an error of a client. */
function isRpcError(status: string, { kind }: Span, { dialects }: Fields): boolean {
  return kind === 'client' && dialects.traits.failsByStatus === true ? status !== 'OK' : RPC_ERROR.test(status);
}

function rpcStatusOf(code: Plain | undefined): string | undefined {
  if (typeof code === 'number') return GRPC_STATUS_NAMES[code] ?? String(code);
  if (typeof code !== 'string') return undefined;
  return /^\d{1,2}$/.test(code) ? (GRPC_STATUS_NAMES[Number(code)] ?? code) : code.toUpperCase();
}

/** Returns how a span ended, if its library records that in a state or an event, and not in the status. */
function endingOf(span: Span, fields: Fields): { hasFailed: boolean; reason?: string | undefined } | undefined {
  const { failsSilently, states, events, reasonField = '' } = fields.dialects.traits;
  if (failsSilently !== span.kind) return undefined;
  const isEnding = (meaning: unknown): boolean => meaning === 'failed' || meaning === 'completed';
  const state = states?.[textAt(fields, FIELD.state) ?? ''];
  if (isEnding(state)) return { hasFailed: state === 'failed' };
  const last = span.notes.findLast(({ text }) => isEnding(events?.[text]));
  if (last === undefined) return undefined;
  return { hasFailed: events![last.text] === 'failed', reason: firstIn(span.notes, (each) => each[reasonField]) };
}

/** Returns whether a job only waits for its next step. */
export function isSuspendedJob(span: Span, fields: Fields): boolean {
  const { suspendsJobs } = fields.dialects.traits;
  return suspendsJobs === true && span.kind === 'consumer' && endingOf(span, fields) === undefined;
}

/** Returns the error of a span. `allLogs` are the log records that refer to it. */
export function readError(span: Span, result: Result, allLogs: readonly SpanNote[] = []): SpanError {
  if (result.isOk) return { type: undefined, message: undefined, detail: undefined, status: undefined };
  const { errorType, httpCode, httpStatus, rpcStatus } = result;
  const notes = withoutCaughtExceptions(span, errorType, span.notes);
  const logs = withoutCaughtExceptions(span, errorType, allLogs);
  const first = (read: (fields: PlainObject) => Plain | undefined): string | undefined =>
    firstIn(notes, read) ?? asText(read(span.attributes)) ?? firstIn(logs, read);
  // OpenTracing logs an error as the event `error`.
  const logged = notes.find(({ text, fields }) => text === 'error' || fields['event'] === 'error')?.fields ?? {};
  const [thrown, described] = [first((fields) => fields['exception.message']), asText(span.message)];
  const [specific, other] =
    thrown === undefined || (described !== undefined && GENERIC.test(thrown))
      ? [described, thrown]
      : [thrown, described];
  // A reader trims the status, but not the exception's message, which psycopg2 ends with a line break.
  const includes = (outer: string, inner: string): boolean => outer.includes(inner.trim());
  const isRedundant =
    other === undefined || CONTENTLESS.test(other) || includes(other, specific!) || includes(specific!, other);
  return {
    type:
      first((fields) => fields['exception.type']) ??
      firstIn(notes, (fields) => fields['error.kind']) ??
      errorType ??
      result.thrownType,
    message:
      specific ??
      asText(logged['message']) ??
      asText(logged['error.object']) ??
      first((fields) => fields['error.object']) ??
      first((fields) => (asText(fields['level'])?.toLowerCase() === 'error' ? fields['error'] : undefined)) ??
      result.errorMessage ??
      first((fields) => fields['error.message']) ??
      result.thrownMessage ??
      proxyMessage(result.proxyFlags) ??
      errorType ??
      result.thrownType,
    detail: isRedundant ? undefined : other,
    status: httpCode >= 400 ? httpStatus : rpcStatus === 'OK' ? undefined : rpcStatus,
  };
}

export function proxyMessage(flags: string | undefined): string | undefined {
  const meaning = flags?.split(',').flatMap((flag) => PROXY_FLAGS.get(flag) ?? [])[0];
  return meaning && `${meaning} (response_flags: ${flags})`;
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
