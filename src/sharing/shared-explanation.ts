/** The analysis of a span trace in a shared copy. Its times and its findings are those of the original. */
import { recordedFacts } from '../spans/facts/recorded-facts';
import type { Explained, SpanDetail } from '../trace/span-report/explained';
import { SPAN_FLAG } from '../trace/span-report/explanation';
import type {
  Explanation,
  FailureFinding,
  Finding,
  Named,
  RetryFinding,
  SpanError,
  TimeComparison,
  TimeRow,
  TraceSummary,
  Write,
} from '../trace/span-report/explanation';
import { isInFocus } from '../trace/span-report/focus';
import { operationName } from '../trace/span-report/operation';
import { laneOperationText, reporterText, requestTargetText } from '../trace/span-report/span-texts';
import { errorLine } from '../trace/span-report/text';
import type { Quoter } from './quotations';
import { sharedError } from './shared-errors';
import type { SharedHoles } from './shared-holes';
import { peerNameForms } from './shared-lanes';
import type { SharedNames } from './shared-names';
import { sharedIdentifier, sharedTogether } from './shared-together';
import { sharedMessagesOf } from './shared-messages';
import type { SharedMessages } from './shared-messages';
import type { MessageRepeat } from '../trace/queues/queue-message';

export interface SharedSpans {
  readonly explained: Explained;
  /** Returns the error of a failed span as one line. */
  errorLineOf(span: number): string | undefined;
  /** Passes the quotations of the whole trace, or of a subtree, to the quoter. */
  visit(focused: Explanation): void;
}

interface Context {
  readonly original: Explanation;
  readonly names: SharedNames;
  readonly messages: SharedMessages;
  /** `span` is one that has the error. */
  error(error: SpanError, span: number | undefined): SpanError;
}

const OTHER_OPERATION = 'other operation';
/** The fields of findings, rows and attempts that can name a queue or a database. */
const PARTIES: ReadonlySet<string> = new Set(['caller', 'callee', 'transitTo', 'peer']);

export function sharedSpansOf(
  explained: Explained,
  names: SharedNames,
  quoter: Quoter,
  sharedHoles: SharedHoles,
): SharedSpans {
  const original = explained.explanation;
  const context: Context = {
    original,
    names,
    messages: sharedMessagesOf(original, names, quoter),
    error: (error, span) => sharedError(error, quoter, span === undefined ? undefined : codeOf(explained.detail(span))),
  };
  // The findings come first, so that their texts have the first numbers.
  const findings = original.findings.map((finding) => sharedFinding(finding, context));
  const failedSpans = firstSpanOfEachError(original);
  const errors = original.errors.map((error, n) => context.error(error, failedSpans.get(n)));
  const rows = <Row extends TimeRow>(list: readonly Row[]): Row[] => list.map((row) => sharedRow(row, context));
  const { after, comparison } = original;
  const plain: Explanation = {
    summary: sharedSummary(original.summary, names),
    root: original.root,
    status:
      original.status && sharedError({ type: undefined, message: undefined, status: original.status }, quoter).status,
    services: original.services,
    missingSpans: original.missingSpans,
    ...(original.holes && { holes: sharedHoles(original.holes) }),
    ...(original.limits && { limits: original.limits }),
    ...(original.clockShifts && { clockShifts: original.clockShifts }),
    ...(original.batches && { batches: original.batches }),
    ...(original.foreignSpans && { foreignSpans: original.foreignSpans }),
    ...(original.isLive && { isLive: true }),
    spans: names.table,
    spanOfEvent: original.spanOfEvent,
    ...(original.keys && { keys: original.keys }),
    errors,
    errorOfSpan: original.errorOfSpan,
    duplicateLanes: original.duplicateLanes,
    messages: context.messages.all,
    findings,
    path: original.path,
    time: rows(original.time),
    concurrent: rows(original.concurrent),
    largeSpans: original.largeSpans,
    after: after && { ...after, time: rows(after.time), concurrent: rows(after.concurrent) },
    comparison: comparison && sharedComparison(comparison, names),
    statement: names.quoteStatement(),
    statementLabel: names.statementLabel,
    omitsTexts: quoter.omittedCount() > 0,
  };
  const statements = explained.sharedStatements?.(plain) ?? { lead: undefined, facts: [] };
  const together = original.together && sharedTogether(original.together, statements, plain, names, quoter);
  const explanation = together === undefined ? plain : { ...plain, together };
  return {
    explained: { explanation, detail, ...(explained.idOf && { idOf }) },
    errorLineOf,
    visit(focused) {
      for (const finding of focused.findings) sharedFinding(finding, context);
      for (const [span, n] of original.errorOfSpan.entries()) if (n >= 0 && isInFocus(focused, span)) errorLineOf(span);
      if (focused.findings.includes(original.findings[0]!)) names.quoteStatement();
      if (original.together?.identifier) sharedIdentifier(original.together.identifier, names, quoter);
      context.messages.visit((span) => isInFocus(focused, span));
      names.visit([...original.spans.name.keys()].filter((span) => isInFocus(focused, span)));
    },
  };

  function errorLineOf(span: number): string | undefined {
    const error = original.errors[original.errorOfSpan[span] ?? -1];
    return error && errorLine(sharedError(error, quoter));
  }

  function idOf(span: number): ReturnType<NonNullable<Explained['idOf']>> {
    const { trace, id, kind } = explained.idOf!(span);
    return { trace, id, kind };
  }

  function detail(span: number): SpanDetail {
    const { id, startMs } = explained.detail(span);
    const { name } = operationName(names.table, span);
    return { id, name, startMs, error: errorLineOf(span), attributes: {}, logs: [], process: {} };
  }
}

function codeOf(detail: SpanDetail): string | undefined {
  const { databaseStatus, errorType } = recordedFacts(detail).result;
  return databaseStatus ?? errorType;
}

function firstSpanOfEachError({ errorOfSpan }: Explanation): Map<number, number> {
  const first = new Map<number, number>();
  for (const [span, n] of errorOfSpan.entries()) if (n >= 0 && !first.has(n)) first.set(n, span);
  return first;
}

function withName<T extends Named>(operation: T, names: SharedNames, fallback = OTHER_OPERATION): T {
  const named = names.named(operation) ?? { name: fallback, label: undefined, within: undefined };
  return { ...withParties(operation, names.party), ...named };
}

function withParties<T extends object>(item: T, nameOf: (party: string) => string): T {
  const parties = Object.entries(item).filter(([field, value]) => PARTIES.has(field) && typeof value === 'string');
  return { ...item, ...Object.fromEntries(parties.map(([field, party]) => [field, nameOf(party as string)])) };
}

function sharedSummary(summary: TraceSummary, names: SharedNames): TraceSummary {
  const fallback = summary.rootMissing === true ? '(root span missing)' : OTHER_OPERATION;
  const omitted = { problem: undefined, clientError: undefined, request: undefined, analysisError: undefined };
  return { ...withName(summary, names, fallback), ...omitted };
}

function sharedRow<Row extends TimeRow>(row: Row, context: Context): Row {
  const { name } = operationName(context.names.table, row.span);
  return { ...withName(row, context.names, name), parts: row.parts?.map((part) => sharedRow(part, context)) };
}

/** An operation that only the other traces have belongs to other requests, so it has no name. */
function sharedComparison(comparison: TimeComparison, names: SharedNames): TimeComparison {
  const { other, medianOf, time, calls, findings } = comparison;
  // Only the other traces may call a peer, which is then not in the list of names.
  const known = new Set([...names.table.texts, ...names.table.laneNames]);
  let unnamedCount = 0;
  return {
    other: sharedSummary(other, names),
    ...(medianOf !== undefined && { medianOf }),
    calls,
    findings: findings.map(({ change, kind }) => ({ change, kind })),
    time: time.map((row) => {
      const shared = withName(row, names, names.named(row) === undefined ? `${OTHER_OPERATION} ${++unnamedCount}` : '');
      return withParties(shared, (party) => (known.has(party) ? party : party && peerNameForms(party).short));
    }),
  };
}

function sharedFinding(original: Finding, context: Context): Finding {
  const { names } = context;
  const write = <W extends Write>(each: W): W => sharedWrite(each, context);
  const finding = {
    ...withName(original, names),
    operations: original.operations?.map(write),
    queued: original.queued && sharedRepeat(original.queued, context),
  };
  switch (finding.kind) {
    case 'failure':
      return sharedFailure(finding, context);
    case 'recorded':
      return { ...finding, detail: undefined, ...context.error(finding, undefined) };
    case 'retry':
      return sharedRetry(finding, context);
    case 'late':
    case 'duplicate':
      return { ...finding, write: finding.write && write(finding.write) };
    case 'write': {
      const request = finding.request && withParties(finding.request, names.party);
      return {
        ...finding,
        names: finding.names.map((each) => withName(each, names)),
        request: request && { ...request, target: requestTargetText(request.callee, names.table, request.span) },
      };
    }
    case 'repeated':
    case 'pool':
      return finding;
  }
}

function sharedFailure(finding: FailureFinding, { original, names, error }: Context): FailureFinding {
  const { spans, outerError, propagatedTo, succeededRequest } = finding;
  const root = laneOperationText(names.table, original.root);
  const isRootMissing = (names.table.flags[original.root]! & SPAN_FLAG.orphan) !== 0;
  return {
    ...finding,
    detail: undefined,
    ...error(finding, spans[0]),
    spanErrors: finding.spanErrors?.map((each, n) => error(each, spans[n])),
    callers: finding.callers?.map((caller) => withName(caller, names)),
    propagatedTo: propagatedTo && (isRootMissing ? root : 'the root span'),
    succeededRequest: succeededRequest && root,
    outerError: outerError && {
      span: outerError.span,
      reporter: reporterText(names.table, outerError.span),
      error: error(outerError.error, outerError.span),
    },
  };
}

function sharedRepeat(repeat: MessageRepeat, { names, messages, error }: Context): MessageRepeat {
  const { failure, missing } = repeat;
  const { name, id } = messages.all[repeat.message]!;
  return {
    ...repeat,
    name,
    id,
    failure: failure && {
      ...operationName(names.table, failure.span),
      span: failure.span,
      error: error(failure.error, failure.span),
    },
    missing: missing && { ...missing, lane: names.party(missing.lane) },
  };
}

function sharedRetry(finding: RetryFinding, context: Context): RetryFinding {
  const { spans, single } = finding;
  return {
    ...finding,
    error: context.error(finding.error, spans[0]),
    attempts: finding.attempts.map((attempt, n) => ({
      ...withParties(attempt, context.names.party),
      error: context.error(attempt.error, spans[n]),
    })),
    single: single && { ...single, write: sharedWrite(single.write, context) },
    nested: finding.nested.map((inner) => withName(inner, context.names)),
  };
}

/** The name of a call to another service starts with that service. */
function sharedWrite<W extends Write>(write: W, { original: { spans }, names }: Context): W {
  const span = write.spans[0]!;
  const peer = spans.texts[spans.callee[span]!];
  const prefix = write.name === `${peer} ${operationName(spans, span).name}` ? `${names.party(peer!)} ` : '';
  const { name, label } = operationName(names.table, span);
  return { ...write, name: prefix + name, label: label && prefix + label };
}
