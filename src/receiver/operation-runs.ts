/** Identifies the operation in which a problem began, and finds its runs in the spans of other requests. */
import { textOf } from '../spans/attributes';
import { factsOf } from '../spans/facts/read-facts';
import { generalName } from '../spans/general-name';
import { isErrorNote } from '../spans/error-notes';
import { processKeyOf } from '../spans/request-identity';
import { startMsOf } from '../spans/span';
import type { Span } from '../spans/span';
import { hasFailed } from '../spans/span-error';
import { httpName } from '../spans/span-name';
import { readSql } from '../spans/sql/query';

interface OperationRun {
  readonly process: string;
  readonly startMs: number;
}

export interface FailedOperation {
  /** Equal for the spans of one service that have the same name, the same handler and the same GraphQL operations. */
  readonly key: string;
  readonly service: string;
  /** For the user. It is '' for the request itself. */
  readonly label: string;
  /** The last failure in each process. A redelivered message can fail in several. */
  readonly failures: readonly OperationRun[];
  /** The operation may have succeeded in the failed request too, so a request must repeat those runs, and one more. */
  readonly minRuns: number;
  /** True if only a log record has the error. The SDKs export these separately from the spans. */
  readonly isLogged: boolean;
}

export interface OperationSuccess extends OperationRun {
  /** False if the request has too few runs of the operation, or if a handler around one did not succeed. */
  readonly isComplete: boolean;
}

interface RunInHandler {
  readonly span: Span;
  /** The span of the route or the job. */
  readonly handler: Span;
}

const GRAPHQL_SPAN = /^(?:query|mutation|subscription) \w+$/;
const ERROR_HANDLER = /error|exception/i;
const MAX_DEPTH = 1_000;

/** Returns undefined until the spans between the origin and its handler have arrived. */
export function failedOperationOf(
  spans: readonly Span[],
  originId: string,
  isError: boolean,
): FailedOperation | undefined {
  const find = spanFinder(spans);
  const reporter = find(originId);
  const handler = reporter && handlerOf(reporter, find);
  if (reporter === undefined || handler === undefined) return undefined;
  // An error handler does not run after the fix.
  const origin = reporter.kind === 'internal' && ERROR_HANDLER.test(reporter.name) ? handler : reporter;
  const { service } = origin.process;
  const key = operationKeyOf({ span: origin, handler }, graphqlOperationsOf(spans));
  const runs = runsOf(spans, { key, service }).map(({ span }) => span);
  const failed = runs.filter((span) => span === origin || hasFailed(span)).map(timedRunOf);
  const byProcess = new Map(failed.sort((a, b) => a.startMs - b.startMs).map((run) => [run.process, run]));
  const lastMs = failed.at(-1)!.startMs;
  // A restarted consumer may process the failed message again, which is no further run.
  const isOwn = ({ process, startMs }: OperationRun): boolean => byProcess.has(process) || startMs <= lastMs;
  const successes = runs.filter((span) => span !== origin && !hasFailed(span) && isOwn(timedRunOf(span)));
  return {
    key,
    service,
    label: operationNameOf(origin),
    failures: [...byProcess.values()],
    minRuns: successes.length + 1,
    isLogged: isError && !hasFailed(reporter) && !reporter.notes.some(isErrorNote),
  };
}

/** Returns the first run of an operation, if the spans have one and all its runs have succeeded. */
export function operationSuccessIn(spans: readonly Span[], operation: FailedOperation): OperationSuccess | undefined {
  const runs = runsOf(spans, operation);
  if (runs.length === 0 || !runs.every(({ span }) => hasSucceeded(span))) return undefined;
  const first = runs.map(({ span }) => timedRunOf(span)).reduce((a, b) => (b.startMs < a.startMs ? b : a));
  const isComplete = runs.length >= operation.minRuns && runs.every(({ handler }) => hasSucceeded(handler));
  return { ...first, isComplete };
}

function runsOf(spans: readonly Span[], { key, service }: Pick<FailedOperation, 'key' | 'service'>): RunInHandler[] {
  const [find, graphql] = [spanFinder(spans), graphqlOperationsOf(spans)];
  return spans.flatMap((span) => {
    const handler = span.process.service === service ? handlerOf(span, find) : undefined;
    return handler !== undefined && operationKeyOf({ span, handler }, graphql) === key ? [{ span, handler }] : [];
  });
}

function operationKeyOf({ span, handler }: RunInHandler, graphql: string): string {
  return [span.process.service, operationNameOf(handler), span.kind, operationNameOf(span), graphql].join('\n');
}

/** A statement has only its verb and its table, because a fix often changes the rest. */
function operationNameOf(span: Span): string {
  const { db, http } = factsOf(span);
  // The URL identifies the request. Some frameworks record no route if the handler fails.
  if (span.kind === 'server' && span.parent === undefined && http !== undefined) return '';
  const name = generalName(httpName(span) ?? span.name, span);
  return (db?.query === undefined ? undefined : readSql(name, db.system ?? '').label) ?? name;
}

/** All requests to a GraphQL server have one URL, and their errors are often on spans with equal names. */
function graphqlOperationsOf(spans: readonly Span[]): string {
  const names = spans.flatMap(
    ({ attributes, name }) =>
      textOf(attributes, 'graphql.operation.name') ??
      (GRAPHQL_SPAN.test(name) ? name : undefined) ??
      textOf(attributes, 'graphql.document') ??
      textOf(attributes, 'graphql.source') ??
      [],
  );
  return [...new Set(names)].sort().join();
}

function spanFinder(spans: readonly Span[]): (id: string) => Span | undefined {
  const byId = new Map(spans.map((span) => [span.id, span]));
  return (id) => byId.get(id);
}

function handlerOf(inner: Span, find: (id: string) => Span | undefined): Span | undefined {
  let span: Span | undefined = inner;
  for (let depth = 0; span !== undefined && depth < MAX_DEPTH; depth++) {
    if (span.kind === 'server' || span.kind === 'consumer' || span.parent === undefined) return span;
    span = find(span.parent);
  }
  return undefined;
}

/** A request with a 4xx status may not have reached the code. */
function hasSucceeded(span: Span): boolean {
  return span.end !== undefined && !hasFailed(span) && !(factsOf(span).result.httpCode >= 400);
}

function timedRunOf(span: Span): OperationRun {
  return { process: processKeyOf(span.process), startMs: startMsOf(span) ?? 0 };
}
