/** Decides at which row an error is printed. An error that propagates, or that each attempt repeats, is printed once. */
import { SPAN_FLAG } from '../span-report/explanation';
import type { Explanation } from '../span-report/explanation';
import { reasonLabels } from '../span-report/reason-labels';
import { REASON_LABEL_CHARS, shortReason } from '../span-report/short-reason';
import { hasOnlyStatus, shortErrorLine } from '../span-report/text';
import type { Lead } from './incident';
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
  const inBar = lead?.quotesError === true ? [lead.marked.span] : [];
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
    const quotes = (other: string): boolean =>
      Math.min(other.length, message.length) >= MIN_QUOTED_CHARS &&
      (other.includes(message) || message.includes(other));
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
