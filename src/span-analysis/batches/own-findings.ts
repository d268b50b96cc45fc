/** Limits the findings of a request to those that no other request in its batches has caused. */
import { OUTCOME } from '../../spans/call-outcomes';
import { OWNER } from '../../spans/batches/batch-share';
import type { BatchShare } from '../../spans/batches/batch-share';
import { batchSizeOf } from '../../spans/batches/batch-spans';
import { blankSpan } from '../../spans/batches/own-records';
import { factsOf } from '../../spans/facts/read-facts';
import type { LinkedSpans } from '../../spans/link-spans';
import type { Span } from '../../spans/span';
import { hasFailed } from '../../spans/span-error';
import type { Explanation, Finding, SharedOccurrence, TraceSummary } from '../../trace/span-report/explanation';

/** Returns the input of an analysis in which the spans of other requests are blank. All spans keep their indexes. */
export function withBlankForeignSpans(linked: LinkedSpans, { owner, logs }: BatchShare): LinkedSpans {
  const isForeign = (span: number): boolean => owner[span] === OWNER.foreign;
  if (!owner.includes(OWNER.foreign) && logs.length === linked.logs.length) return linked;
  const spans = linked.spans.map((span, index) => (isForeign(index) ? blankSpan(span) : span));
  const outcomes = {
    ...linked.outcomes,
    of: linked.outcomes.of.map((outcome, span) => (isForeign(span) ? OUTCOME.none : outcome)),
    callee: linked.outcomes.callee.map((callee, span) => (isForeign(span) ? -1 : callee)),
  };
  const producers = new Map([...linked.pairs.producers].filter(([consumer]) => !isForeign(consumer)));
  return { ...linked, spans, facts: spans.map(factsOf), logs, outcomes, pairs: { ...linked.pairs, producers } };
}

/** The failure of another request remains only if it harms this one: it repeats a write, or blocks the message. */
export function ownFindings(
  findings: readonly Finding[],
  spans: readonly Span[],
  share: BatchShare | undefined,
): readonly Finding[] {
  if (share === undefined) return findings;
  const isExcused = (span: number): boolean => share.failedForOthers.has(span);
  const own = findings.flatMap((finding): Finding | [] => {
    const failedForOthers = finding.spans.filter(isExcused).length;
    if (failedForOthers === 0) return finding;
    const isHarmed =
      finding.spans.some((span) => !isExcused(span) && hasFailed(spans[span]!)) ||
      finding.operations?.some(({ verdict }) => verdict !== 'ran-twice') === true ||
      (finding.kind === 'retry' && finding.delivery?.successes === 0);
    if (!isHarmed) return [];
    return finding.queued === undefined ? finding : { ...finding, queued: { ...finding.queued, failedForOthers } };
  });
  return withBatchFailure(own, spans, share);
}

/** A failure that aborts a batch affects the other messages too, so it stays a problem after a successful redelivery. */
function withBatchFailure(findings: readonly Finding[], spans: readonly Span[], share: BatchShare): readonly Finding[] {
  const { owner, parent, failedForRequest } = share;
  const abortsBatch = (span: number): boolean => {
    if (owner[span] !== OWNER.named) return failedForRequest.has(span) && hasFailed(spans[span]!);
    let at = span;
    while (owner[at] === OWNER.named && hasFailed(spans[at]!)) at = parent[at]!;
    return owner[at] === OWNER.batch && hasFailed(spans[at]!);
  };
  const causes = findings.filter((finding) => finding.isRecovered === true && finding.spans.some(abortsBatch));
  const cause = causes.find(({ kind }) => kind === 'failure') ?? causes[0];
  return findings.map((finding) => (finding === cause ? { ...finding, isRecovered: false } : finding));
}

export function failedBatchOf(share: BatchShare | undefined): Pick<TraceSummary, 'isInFailedBatch'> {
  return share === undefined || share.failedForOthers.size === 0 ? {} : { isInFailedBatch: true };
}

/** Returns undefined if the finding has no span in a shared batch. */
export function sharedOccurrenceOf(
  finding: Finding,
  spans: readonly Span[],
  share: BatchShare,
): SharedOccurrence | undefined {
  const { owner, failedForRequest } = share;
  const involved = [...finding.spans, ...(finding.operations?.flatMap((operation) => operation.spans) ?? [])];
  const batches = new Set(involved.flatMap((span) => (owner[span] === OWNER.request ? [] : spans[span]!.trace)));
  if (batches.size === 0) return undefined;
  const hasNamedFailure = (span: Span, index: number): boolean =>
    batches.has(span.trace) && (failedForRequest.has(index) || (owner[index] === OWNER.named && hasFailed(span)));
  return {
    batches: [...batches],
    isOwn: involved.some((span) => owner[span] === OWNER.named) || spans.some(hasNamedFailure),
    ...(finding.spans.some((span) => share.namedInError.has(span)) && { isNamedInError: true }),
    failures: finding.spans.filter((span) => hasFailed(spans[span]!)).length,
  };
}

/** A poll and the handler of its messages record one batch. */
function withoutSecondRecords(batches: readonly number[], messages: Explanation['messages']): number[] {
  const all = new Set(batches);
  const handled = messages.filter(({ deliveries }) => deliveries.some(({ span }) => all.has(span)));
  const second = new Set(handled.flatMap(({ otherSpans = [] }) => otherSpans));
  for (const { deliveries } of handled) for (const { span } of deliveries) second.delete(span);
  return batches.filter((span) => !second.has(span));
}

/** Combines the picture of all spans with the findings of `own`, in which the spans of other requests were blank. */
export function withOwnFindings(
  whole: Explanation,
  own: Explanation,
  spans: readonly Span[],
  share: BatchShare,
): Explanation {
  const { owner, failedForOthers } = share;
  const isForeign = (span: number): boolean => owner[span] === OWNER.foreign;
  const flags = own.spans.flags.map((ownFlags, span) => (isForeign(span) ? whole.spans.flags[span]! : ownFlags));
  const { start } = whole.spans;
  const batches = withoutSecondRecords(share.batches, whole.messages).sort((a, b) => start[a]! - start[b]!);
  return {
    ...whole,
    summary: { ...own.summary, us: whole.summary.us },
    spans: { ...whole.spans, flags, retries: own.spans.retries },
    findings: own.findings,
    messages: own === whole ? whole.messages : [...own.messages, ...whole.messages.filter(isForeignMessage)],
    batches: batches.map((span) => ({
      span,
      size: batchSizeOf(spans[span]!),
      failedForOthers: failedForOthers.has(span),
    })),
    foreignSpans: [...owner.keys()].filter(isForeign),
  };

  function isForeignMessage({ publishes, deliveries }: Explanation['messages'][number]): boolean {
    return (publishes.length > 0 ? publishes : deliveries).every(({ span }) => isForeign(span));
  }
}
