/** The sentences with which a saved picture says what failed or was slow. */
import { grouped } from '../../base/wording/count';
import { formatDuration } from '../../base/wording/duration';
import { SPAN_FLAG } from '../../trace/span-report/explanation';
import type { Explanation, Finding, SpanTable, TimeRow } from '../../trace/span-report/explanation';
import { DOMINANT_SHARE, opensOnFinding } from '../../trace/span-report/selection';
import { shortReason } from '../../trace/span-report/short-reason';
import { findingText, rowText, shareText } from '../../trace/span-report/text';
import { LARGE_SHARE } from '../../trace/span-report/time-table';
import { coveredUs } from '../../trace/span-report/tree-rows';
import { findingKind } from '../../trace/span-report/finding-kinds';

/** Beside a finding, a shorter time would only distract. */
const MIN_SLOW_US = 100_000;
const MAX_FURTHER_FINDINGS = 2;
/** The line below a row has more of an error. */
const MAX_MESSAGE_CHARS = 160;

/**
 * The first sentence describes the selection with which the trace opens. The first finding is always among them, with
 * those that may be its cause or its consequence.
 */
export function headlineOf(explanation: Explanation): string[] {
  const { findings, time, summary, statement } = explanation;
  const [[first], [slowest]] = [findings, time];
  const further = furtherFindings(explanation);
  const found = [
    ...(first === undefined ? [] : [findingSentence(explanation.spans, first), ...loopTotal(explanation)]),
    ...(statement === undefined ? [] : [`Statement: ${statement}`]),
    ...further.map((finding) => findingSentence(explanation.spans, finding)),
    ...laterWork(explanation),
  ];
  if (slowest === undefined || slowest.us <= 0) return found;
  const slow = timeSentence(slowest, summary.us);
  if (first === undefined || !opensOnFinding(explanation)) return [slow, ...found];
  const isStated = [first, ...further].some(
    (finding) => findingKind(finding).costsOnlyTime && finding.spans.includes(slowest.span),
  );
  const isDominant = slowest.us >= Math.max(MIN_SLOW_US, summary.us * DOMINANT_SHARE);
  return isDominant && !isStated && further.length < MAX_FURTHER_FINDINGS ? [...found, slow] : found;
}

/** Returns the usual name of the loop in a finding of kind `repeated`. */
export function loopTerm({ flags }: SpanTable, { spans }: Finding): string {
  return (flags[spans[0]!]! & SPAN_FLAG.query) === 0 ? 'N+1 calls' : 'N+1 queries';
}

/** Returns at most one finding of each kind. Of several failures, the earliest is the most likely cause. */
function furtherFindings({ findings: [first, ...others], spans, summary }: Explanation): Finding[] {
  const endOf = (finding: Finding): number => spans.end[finding.spans[0]!]!;
  const byKind = new Map<Finding['kind'], Finding>();
  for (const finding of others.filter(addsToFirst)) {
    const known = byKind.get(finding.kind);
    if (known === undefined || (finding.kind === 'failure' && endOf(finding) < endOf(known)))
      byKind.set(finding.kind, finding);
  }
  return [...byKind.values()].slice(0, MAX_FURTHER_FINDINGS);

  function addsToFirst(finding: Finding): boolean {
    if (finding.kind === 'recorded' || (finding.isRecovered === true && finding.kind !== 'retry')) return false;
    if (finding.kind === 'failure') return finding.callers === undefined && finding.cancellation === undefined;
    if (finding.kind === 'repeated') return first!.kind !== 'repeated' && finding.us >= summary.us * LARGE_SHARE;
    return true;
  }
}

function findingSentence(spans: SpanTable, finding: Finding): string {
  if (finding.kind === 'repeated') return `${loopTerm(spans, finding)}: ${findingText(finding)}`;
  // The sentence begins with the retry, and not with the write that it did not repeat.
  if (finding.kind === 'retry') return findingText({ ...finding, single: undefined });
  if (finding.kind !== 'failure' || finding.message === undefined) return findingText(finding);
  // The message of a timeout only restates its status.
  if (finding.timedOut && finding.status !== undefined)
    return findingText({ ...finding, type: undefined, message: undefined, detail: undefined });
  return findingText({ ...finding, message: shortReason(finding.message, MAX_MESSAGE_CHARS) });
}

/** Each query of a loop has a finding, so the first alone would understate the cost. */
function loopTotal({ spans, findings }: Explanation): string[] {
  const loops = findings.filter(({ kind }) => kind === 'repeated');
  if (loops.length < 2 || loops[0] !== findings[0]) return [];
  const calls = loops.flatMap((loop) => loop.spans);
  const total = `${grouped(calls.length)} calls in total, which take ${formatDuration(coveredUs(spans, calls))}`;
  return [`${grouped(loops.length)} operations are repeated: ${total}.`];
}

/** The title has only the time until the response, although the axis may be much longer. */
function laterWork({ after, summary }: Explanation): string[] {
  const row = after?.time[0];
  if (after === undefined || row === undefined || after.untilUs < Math.max(MIN_SLOW_US, 2 * summary.us)) return [];
  return [
    `Work continues until ${formatDuration(after.untilUs)}. Its largest part: ${rowText(row)}, ${formatDuration(row.us)}.`,
  ];
}

/** It names the critical path, because the whole bar of the operation may be longer. */
function timeSentence(row: TimeRow, totalUs: number): string {
  const share = shareText(row.us, totalUs);
  const time = `${formatDuration(row.us)} of ${formatDuration(totalUs)}${share === '100%' ? '' : ` (${share})`}`;
  return `Most time on the critical path: ${rowText(row)}, ${time}.`;
}
