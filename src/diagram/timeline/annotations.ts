/** What the findings add to a timeline: attempt numbers, errors, warnings and failed calls. */
import { formatDuration } from '../../base/wording/duration';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import type { Explanation, Finding, LateFinding, RetryFinding, Write } from '../../trace/span-report/explanation';
import { TRACE_STATUSES, VERDICTS } from '../../trace/span-report/finding-kinds';
import { errorsIn, numberedAttempts } from '../../trace/span-report/finding-spans';
import { spanLabel } from '../../trace/span-report/operation';
import { ownName } from '../../trace/span-report/party-names';
import { reasonLabels } from '../../trace/span-report/reason-labels';
import { shortReason } from '../../trace/span-report/short-reason';
import { DOUBT_TEXT, durationText, shortErrorLine, verdictWords } from '../../trace/span-report/text';
import { oneLine } from '../../base/wording/text';
import { SENDS, SLICE, barOfSpan, hasOwnBar } from './bars';
import type { Bars } from './bars';
import { loopTerm } from './headline';
import type { TimeRange } from './idle-time';

const MAX_TEXT_CHARS = 300;
const MAX_LOOPS = 100;

export interface Attempt {
  /** From 1. */
  readonly number: number;
  readonly noun: 'attempt' | 'delivery';
}

interface Warning {
  readonly spans: readonly number[];
  readonly text: string;
  /** True if the finding is harmless. */
  readonly isNeutral: boolean;
  /** The server span, if it describes one execution and not all bars of its row. */
  readonly run?: number;
}

export interface Annotations {
  /** The attempts of the retries, by their bars. */
  readonly attempts: ReadonlyMap<number, Attempt>;
  /** The error of each span for which a finding has one. The reasons come first, in the order of their findings. */
  readonly errors: ReadonlyMap<number, string>;
  /** What happened late or twice, in the order of the findings. */
  readonly warnings: readonly Warning[];
  /** The failed calls whose failure no bar shows, ordered by their end. */
  readonly failedCalls: readonly number[];
}

export function* annotationsOf(explanation: Explanation, bars: Bars): Generator<undefined, Annotations> {
  const { spans, findings } = explanation;
  const attempts = new Map<number, Attempt>();
  const errors = new Map(reasonLabels(explanation));
  const warnings: Warning[] = [];
  const loops: TimeRange[] = [];
  for (const [index, finding] of findings.entries()) {
    annotate(finding);
    if (index % SLICE === SLICE - 1 || finding.spans.length > SLICE) yield;
  }
  const hasFailed = (span: number): boolean => ((spans.flags[span] ?? 0) & SPAN_FLAG.failed) !== 0;
  const isAbandoned = (span: number): boolean => (spans.flags[span]! & SPAN_FLAG.abandoned) !== 0;
  const reasons = reasonLabels(explanation);
  const isShownByCallee = (span: number): boolean => {
    const callee = bars.calleeOf[span]!;
    const hasOwnReason = reasons.has(span) && reasons.get(span) !== reasons.get(bars.span[callee]!);
    return (
      !hasOwnReason && hasFailed(bars.span[callee]!) && (!isAbandoned(span) || bars.end[callee]! <= spans.end[span]!)
    );
  };
  const failedCalls: number[] = [];
  for (let span = 0; span < spans.length; span++)
    if (
      bars.sends[span] === SENDS.toSpan &&
      (hasFailed(span) || isAbandoned(span)) &&
      !hasOwnBar(bars, span) &&
      !isShownByCallee(span)
    )
      failedCalls.push(span);
  failedCalls.sort((a, b) => spans.end[a]! - spans.end[b]!);
  return { attempts, errors, warnings, failedCalls };

  function annotate(finding: Finding): void {
    // The label of a recorded error says that it is no failure.
    if (finding.kind === 'recorded') return addError(finding.spans, errors.get(finding.spans[0]!));
    for (const failed of errorsIn(finding)) addError(failed.spans, shortErrorLine(failed.error));
    for (const operation of finding.operations ?? [])
      warn(operation.spans, verdictWords(operation), VERDICTS[operation.verdict].level === 'neutral');
    switch (finding.kind) {
      case 'failure':
        return;
      case 'repeated':
        return addLoop(finding);
      case 'late':
        if (finding.twice) addRepeat(finding, finding.write);
        return addDelays(finding);
      case 'duplicate':
        return addRepeat(finding, finding.write);
      case 'write':
        return warn(
          finding.spans,
          finding.doubt !== undefined
            ? `outcome unknown: ${DOUBT_TEXT[finding.doubt]}`
            : finding.hasCommit === true
              ? 'committed'
              : 'no span shows its rollback',
        );
      case 'retry':
        return addAttempts(finding);
      case 'pool':
        return warn(finding.spans, 'waits for a connection');
      default:
        return finding satisfies never;
    }
  }

  function warn(about: readonly number[], text: string, isNeutral = false): void {
    warnings.push({ spans: about, text, isNeutral });
  }

  /** Each query of a loop has a finding, and only the first gets a line. */
  function addLoop(finding: Finding): void {
    const [start, end] = [spans.start[finding.spans[0]!]!, spans.end[finding.spans.at(-1)!]!];
    if (loops.length === MAX_LOOPS || loops.some((loop) => loop.start < end && loop.end > start)) return;
    loops.push({ start, end });
    warn(finding.spans.slice(0, 1), loopTerm(spans, finding));
  }

  function addError(failed: readonly number[], error: string | undefined): void {
    const text = error === undefined ? '' : shortReason(error, MAX_TEXT_CHARS);
    for (const span of failed) if (text !== '' && !errors.has(span)) errors.set(span, text);
  }

  function addAttempts(finding: RetryFinding): void {
    for (const { span, number, noun } of numberedAttempts(finding)) {
      const bar = barOfSpan(bars, span);
      if (bar >= 0) attempts.set(bar, { number, noun });
      const error = explanation.errors[explanation.errorOfSpan[span] ?? -1];
      addError([span], error && shortErrorLine(error));
    }
  }

  function addDelays({ spans: servers, ends, isRecovered, isDisconnected }: LateFinding): void {
    const moment = isDisconnected ? 'the connection broke' : 'the caller gave up';
    for (const [k, { lastSpan, us }] of ends.entries()) {
      const last = barOfSpan(bars, lastSpan) < 0 ? servers[k]! : lastSpan;
      const text = `${last === lastSpan ? 'ends' : 'work ends'} ${formatDuration(us)} after ${moment}`;
      warnings.push({ spans: [last], text, isNeutral: isRecovered === true, run: servers[k]! });
    }
  }

  /** Warns of a repeat for which the finding has no verdict on an operation. */
  function addRepeat({ spans: runs, operations = [], isRecovered }: Finding, write: Write | undefined): void {
    if (operations.length > 0 || isRecovered === true) return;
    warn(write !== undefined && write.spans.length > 1 ? write.spans : runs, TRACE_STATUSES.twice.text);
  }
}

/** Returns the class of a sign of failure. It is not red if a retry recovered from the failure. */
export function failureClass({ spans }: Explanation, span: number, className: string): string {
  return (spans.flags[span]! & SPAN_FLAG.recovered) === 0 ? className : `${className} recovered`;
}

export function spanName({ spans }: Explanation, span: number): string {
  return shortText(spanLabel(spans, span)) || 'unnamed';
}

/** Describes a span in one line, for tooltips and screen readers. */
export function describeSpan(explanation: Explanation, span: number, annotations?: Annotations): string {
  const { flags } = explanation.spans;
  const error = annotations?.errors.get(span);
  return [
    `${shortText(ownName(explanation.spans, [span]))} ${spanName(explanation, span)}`,
    durationText(explanation.spans, span),
    ...((flags[span]! & SPAN_FLAG.failed) === 0 ? [] : [error === undefined ? 'failed' : `failed: ${error}`]),
  ].join(' · ');
}

function shortText(text: string): string {
  return oneLine(text.length > MAX_TEXT_CHARS ? `${text.slice(0, MAX_TEXT_CHARS)}…` : text);
}
