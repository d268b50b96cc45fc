/** Decides at which row an error is printed. An error that propagates, or that each attempt repeats, is printed once. */
import { SPAN_FLAG } from '../span-report/explanation';
import type { Explanation } from '../span-report/explanation';
import { reasonLabels } from '../span-report/reason-labels';
import { REASON_LABEL_CHARS, shortReason } from '../span-report/short-reason';
import { hasOnlyStatus, shortErrorLine } from '../span-report/text';
import type { Lead } from './incident';
import type { Row, Rows } from './rows';

/** The reason of a row is that of a finding, or else that of a span in which a failure begins. */
export function reasonsOf(all: Rows, drawn: readonly Row[], lead: Lead | undefined): Map<Row, string> {
  const { explanation, ofSpan } = all;
  const { flags, end } = explanation.spans;
  const isDrawn = new Set(drawn);
  const origins = drawn
    .flatMap(({ span, handler }) => [handler, span])
    .filter((span) => ((flags[span] ?? 0) & SPAN_FLAG.failureOrigin) !== 0);
  const labels = reasonLabels(explanation);
  const textOf = (span: number): string | undefined => {
    const text = labels.get(span) ?? errorText(explanation, span);
    return text && shortReason(text, REASON_LABEL_CHARS);
  };
  const printed = new Set(lead?.quotesError === true ? [textOf(lead.marked.span)] : []);
  const reasons = new Map<Row, string>();
  for (const span of [...labels.keys(), ...origins].sort((a, b) => end[a]! - end[b]!)) {
    const row = ofSpan[span];
    const text = row !== undefined && isDrawn.has(row) && !reasons.has(row) ? textOf(span) : undefined;
    if (text === undefined || printed.has(text)) continue;
    printed.add(text);
    reasons.set(row!, text);
  }
  return reasons;
}

/** Returns the error of a failed span. A status alone is no reason, because the reply shows it. */
export function errorText({ errors, errorOfSpan }: Explanation, span: number): string | undefined {
  const error = errors[errorOfSpan[span] ?? -1];
  return error === undefined || hasOnlyStatus(error) ? undefined : shortErrorLine(error);
}
