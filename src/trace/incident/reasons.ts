/** Decides at which row an error is printed. An error that propagates, or that each attempt repeats, is printed once. */
import { SPAN_FLAG } from '../span-report/explanation';
import type { Explanation, SpanError } from '../span-report/explanation';
import { reasonLabels } from '../span-report/reason-labels';
import { REASON_LABEL_CHARS, shortReason } from '../span-report/short-reason';
import { hasOnlyStatus, shortErrorLine } from '../span-report/text';
import type { Lead } from './incident';
import { hasFlag } from './rows';
import type { Row, Rows } from './rows';

/** A shorter text may occur in another error by chance. */
const MIN_QUOTED_CHARS = 20;
/** Further errors are compared only for equality, which bounds the work for an opened fold. */
const MAX_COMPARED_ERRORS = 20;

/** The reason of a row is that of a finding, or else that of a span in which a failure begins. */
export function reasonsOf(all: Rows, drawn: readonly Row[], lead: Lead | undefined): Map<Row, string> {
  const { explanation, ofSpan } = all;
  const isDrawn = new Set<Row | undefined>(drawn);
  const labels = reasonLabels(explanation);
  const origins = drawn
    .flatMap(({ span, handler }) => [handler, span])
    .filter((span) => ((explanation.spans.flags[span] ?? 0) & SPAN_FLAG.failureOrigin) !== 0);
  const textOf = (span: number): string | undefined => {
    const text = labels.get(span) ?? errorText(explanation, span);
    return text && shortReason(text, REASON_LABEL_CHARS);
  };
  // The row of a timeout says how long its caller waited, and needs no error that the bar has.
  const isTimeout =
    lead?.quotesError === true && (explanation.spans.flags[lead.marked.span]! & SPAN_FLAG.abandoned) !== 0;
  const inBar = isTimeout ? [lead.marked.span] : [];
  const printed = new Set(inBar.map(textOf));
  const reasons = new Map<Row, string>();
  const candidates = [...labels.keys(), ...origins].filter((span) => isDrawn.has(ofSpan[span]));
  for (const span of firstOfEachError(explanation, candidates, inBar)) {
    const text = reasons.has(ofSpan[span]!) ? undefined : textOf(span);
    if (text === undefined || printed.has(text)) continue;
    printed.add(text);
    reasons.set(ofSpan[span]!, text);
  }
  return reasons;
}

/**
 * Returns what the other failed rows say in place of a bare “failed”: “same error” if their error is the last one that
 * was printed, and else the error itself. A reply with the status of a failure and a timeout need neither.
 */
export function furtherReasonsOf(
  all: Rows,
  drawn: readonly Row[],
  reasons: ReadonlyMap<Row, string>,
): Map<Row, string> {
  const { explanation } = all;
  const { errorOfSpan, errors, spans } = explanation;
  const failures = drawn.flatMap((row) => {
    const own = [row.call?.kind === 'publish' ? -1 : row.handler, row.span];
    const span = own.find((each) => errorText(explanation, each) !== undefined) ?? -1;
    const hasStatus = (row.call?.response ?? -1) >= 0 && own.some((each) => errors[errorOfSpan[each]!]?.status);
    const needsNone = span < 0 || hasStatus || hasFlag(spans, row, SPAN_FLAG.abandoned);
    return reasons.has(row) || !needsNone ? [{ row, span }] : [];
  });
  const further = new Map<Row, string>();
  let printed: SpanError | undefined;
  for (const { row, span } of failures.sort(
    (a, b) => spans.end[a.row.span]! - spans.end[b.row.span]! || b.row.depth - a.row.depth,
  )) {
    const error = errors[errorOfSpan[span]!];
    if (!reasons.has(row) && printed !== undefined && isSameError(explanation, error!, printed)) {
      const detail = error!.detail === printed.detail ? undefined : error!.detail;
      further.set(row, shortReason(['same error', detail ?? []].flat().join(' · '), REASON_LABEL_CHARS));
      continue;
    }
    if (!reasons.has(row)) further.set(row, shortReason(errorText(explanation, span)!, REASON_LABEL_CHARS));
    // Work with inner rows prints no further reason, and a reason may be that of either end of a call.
    const isPrinted = reasons.has(row)
      ? reasons.get(row) === shortReason(errorText(explanation, span) ?? '', REASON_LABEL_CHARS)
      : row.call !== undefined;
    printed = isPrinted ? error : undefined;
  }
  return further;
}

/** In a shared copy, errors whose messages are omitted can have equal texts. */
function isSameError({ omitsTexts }: Explanation, a: SpanError, b: SpanError): boolean {
  if (a === b) return true;
  return (
    omitsTexts !== true && a.message !== undefined && b.message !== undefined && isOneMessage(a.message, b.message)
  );
}

function isOneMessage(a: string, b: string): boolean {
  return a === b || (Math.min(a.length, b.length) >= MIN_QUOTED_CHARS && (a.includes(b) || b.includes(a)));
}

/**
 * Omits each span whose error an earlier span has, or one of `known`. A handler often records the error of its call with
 * another type, so a message that contains the other is the same error.
 */
export function firstOfEachError(
  { spans: { end }, errors, errorOfSpan }: Explanation,
  spans: readonly number[],
  known: readonly number[] = [],
): number[] {
  const seen = new Set<string>();
  const isNew = (span: number): boolean => {
    const { type, status, message = type ?? status } = errors[errorOfSpan[span] ?? -1] ?? {};
    if (message === undefined) return true;
    const quotes = (other: string): boolean => isOneMessage(message, other);
    const isKnown = seen.has(message) || (seen.size <= MAX_COMPARED_ERRORS && [...seen].some(quotes));
    seen.add(message);
    return !isKnown;
  };
  for (const span of known) isNew(span);
  return [...new Set(spans)].sort((a, b) => end[a]! - end[b]!).filter(isNew);
}

/** Returns the end of a sentence about a failed span: `: “no such row”`, ` with status 500`, or ''. */
export function quotedError(explanation: Explanation, span: number): string {
  const text = errorText(explanation, span);
  if (text !== undefined) return `: “${shortReason(text, REASON_LABEL_CHARS)}”`;
  const status = explanation.errors[explanation.errorOfSpan[span] ?? -1]?.status;
  return status === undefined ? '' : ` with status ${status}`;
}

/** A status alone is no reason, because the reply shows it. */
function errorText({ errors, errorOfSpan }: Explanation, span: number): string | undefined {
  const error = errors[errorOfSpan[span] ?? -1];
  return error === undefined || hasOnlyStatus(error) ? undefined : shortErrorLine(error);
}
