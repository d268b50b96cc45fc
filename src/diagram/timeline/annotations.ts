/** What the findings add to a timeline: brackets for repeated calls, attempt numbers, errors and late responses. */
import { grouped } from '../../base/count';
import { formatDuration } from '../../explain/result/duration';
import { SPAN_FLAG } from '../../explain/result/explanation';
import type { Explanation, FailureFinding, RepeatedFinding } from '../../explain/result/explanation';
import { oneLine } from '../../trace/labels/text';
import { SENDS, SLICE, barOfSpan, hasOwnBar } from './bars';
import type { Bars } from './bars';

/** Max number of brackets. The findings are ordered by importance. */
const MAX_BRACKETS = 100;
const MAX_TEXT_CHARS = 300;
const TIMEOUT = /time[d_ ]*-?out|deadline/i;

/** A bracket below the repeated calls on one lane. Its label is `prefix`, `name` and `suffix`. */
export interface Bracket {
  readonly finding: number;
  readonly lane: number;
  readonly start: number;
  readonly end: number;
  readonly prefix: string;
  readonly name: string;
  readonly suffix: string;
}

export interface Annotations {
  readonly brackets: readonly Bracket[];
  /** 1 for each bar that a bracket covers. */
  readonly isBracketed: Uint8Array;
  /** The attempt number of each call that is a retry, from 2. */
  readonly attempts: ReadonlyMap<number, number>;
  /** The error of each span for which a finding has one. */
  readonly errors: ReadonlyMap<number, string>;
  /** For each late server span, the time by which it ended after its caller. */
  readonly lateUs: ReadonlyMap<number, number>;
  /** The failed calls whose failure no bar shows, ordered by their end. */
  readonly failedCalls: readonly number[];
}

export function* annotationsOf(explanation: Explanation, bars: Bars): Generator<undefined, Annotations> {
  const { spans, findings } = explanation;
  const brackets: Bracket[] = [];
  const isBracketed = new Uint8Array(bars.length);
  const [attempts, errors, lateUs] = [new Map<number, number>(), new Map<number, string>(), new Map<number, number>()];
  for (const [index, finding] of findings.entries()) {
    if (finding.kind === 'late') lateUs.set(finding.spans[0]!, finding.us);
    else if (finding.kind === 'failure') {
      const error = errorText(finding);
      if (error !== '') for (const span of finding.spans) errors.set(span, error);
    } else if (finding.kind === 'retry') {
      for (const [k, span] of finding.spans.entries()) if (k > 0) attempts.set(span, k + 1);
      const first = finding.spans[0]!;
      if (finding.message !== undefined && !errors.has(first)) errors.set(first, shortText(finding.message));
    } else if (brackets.length < MAX_BRACKETS) addBrackets(finding, index);
    if (index % SLICE === SLICE - 1 || finding.spans.length > SLICE) yield;
  }
  const hasFailed = (span: number): boolean => ((spans.flags[span] ?? 0) & SPAN_FLAG.failed) !== 0;
  const failedCalls: number[] = [];
  for (let span = 0; span < spans.length; span++)
    if (
      bars.sends[span] === SENDS.toSpan &&
      hasFailed(span) &&
      !hasOwnBar(bars, span) &&
      !(hasFailed(bars.span[bars.calleeOf[span]!]!) && bars.end[bars.calleeOf[span]!]! <= spans.end[span]!)
    )
      failedCalls.push(span);
  failedCalls.sort((a, b) => spans.end[a]! - spans.end[b]!);
  return { brackets, isBracketed, attempts, errors, lateUs, failedCalls };

  /** Adds one bracket for each lane that handles the calls. The covered time is known only for all of them together. */
  function addBrackets({ spans: calls, name, us }: RepeatedFinding, finding: number): void {
    const byLane = new Map<number, { count: number; start: number; end: number }>();
    for (const call of calls) {
      const bar = bars.calleeOf[call]! >= 0 ? bars.calleeOf[call]! : barOfSpan(bars, call);
      if (bar < 0) continue;
      isBracketed[bar] = 1;
      let range = byLane.get(bars.lane[bar]!);
      if (range === undefined) byLane.set(bars.lane[bar]!, (range = { count: 0, start: Infinity, end: -Infinity }));
      range.count++;
      range.start = Math.min(range.start, bars.start[bar]!);
      range.end = Math.max(range.end, bars.end[bar]!);
    }
    for (const [lane, { count, start, end }] of byLane) {
      const suffix = count === calls.length ? ` · ${formatDuration(us)}` : '';
      brackets.push({ finding, lane, start, end, prefix: `${grouped(count)} × `, name: shortText(name), suffix });
    }
  }
}

/** Returns the label of a failed call. It says “timeout” only if the error does. */
export function failedCallText({ spans }: Explanation, { errors }: Annotations, span: number): string {
  const cause = TIMEOUT.test(errors.get(span) ?? '') ? 'timeout' : 'failed';
  return `${cause} after ${formatDuration(spans.end[span]! - spans.start[span]!)}`;
}

export function spanName({ spans }: Explanation, span: number): string {
  return shortText(spans.texts[spans.name[span]!]!) || 'unnamed';
}

/** Returns the duration of a span, or which of its times the file lacks. */
export function durationText({ spans }: Explanation, span: number): string {
  if ((spans.flags[span]! & SPAN_FLAG.noStart) !== 0) return 'no start time';
  if ((spans.flags[span]! & SPAN_FLAG.noEnd) !== 0) return 'no end time';
  return formatDuration(spans.end[span]! - spans.start[span]!);
}

/** Describes a span in one line, for tooltips and screen readers. */
export function describeSpan(explanation: Explanation, span: number, annotations?: Annotations): string {
  const { texts, service, flags } = explanation.spans;
  const [error, late] = [annotations?.errors.get(span), annotations?.lateUs.get(span)];
  return [
    `${shortText(texts[service[span]!]!)} ${spanName(explanation, span)}`,
    durationText(explanation, span),
    ...((flags[span]! & SPAN_FLAG.failed) === 0 ? [] : [error === undefined ? 'failed' : `failed: ${error}`]),
    ...(late === undefined ? [] : [lateText(late)]),
  ].join(' · ');
}

export function lateText(us: number): string {
  return `ends ${formatDuration(us)} too late`;
}

function errorText({ type, message = '' }: FailureFinding): string {
  return shortText(type === undefined || message.includes(type) ? message : [type, message].filter(Boolean).join(': '));
}

function shortText(text: string): string {
  return oneLine(text.length > MAX_TEXT_CHARS ? `${text.slice(0, MAX_TEXT_CHARS)}…` : text);
}
