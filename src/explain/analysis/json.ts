/** An explanation in the JSON format of `faultline explain`. */
import type { Explanation, Finding, TraceSummary } from '../result/explanation';
import { findingText } from '../result/text';
import type { Span } from '../../formats/spans/span';

/** `explanation` must have times relative to the root's start. `traces` are all traces of the file. */
export function explanationJson(explanation: Explanation, spans: readonly Span[], traces: readonly TraceSummary[]) {
  const { summary, findings, time, path, comparison } = explanation;
  return {
    ...summaryJson(summary),
    findings: findings.map((finding) => ({
      kind: finding.kind,
      service: finding.service,
      name: finding.name,
      count: finding.spans.length,
      ms: toMs(finding.us),
      spans: finding.spans.map((span) => spans[span]!.id),
      ...fieldsOfKind(finding),
      text: findingText(finding, summary.failed),
    })),
    time: time.map(({ service, name, us }) => ({ service, name, ms: toMs(us) })),
    // Both ends are rounded before the subtraction, so that the segments have no gaps.
    path: Array.from(path.span, (span, n) => ({
      span: spans[span]!.id,
      startMs: toMs(path.start[n]!),
      ms: toMs(Math.round(path.end[n]!) - Math.round(path.start[n]!)),
    })),
    ...(comparison && {
      against: {
        trace: comparison.other.trace,
        ms: toMs(comparison.other.us),
        time: comparison.time.map(({ service, name, us, otherUs }) => ({
          service,
          name,
          ms: toMs(us),
          otherMs: toMs(otherUs),
        })),
      },
    }),
    traces: traces.map(summaryJson),
  };
}

function summaryJson({ trace, service, name, us, spans, failed }: TraceSummary) {
  return { trace, service, name, ms: toMs(us), spans, failed };
}

/** Returns the additional fields of a finding. Those without a value are omitted by `JSON.stringify`. */
function fieldsOfKind(finding: Finding): object {
  switch (finding.kind) {
    case 'failure':
      return { type: finding.type, message: finding.message, fatal: finding.fatal };
    case 'late':
      return { twice: finding.twice };
    case 'retry':
      return { ok: finding.ok, message: finding.message };
    case 'repeated':
      return { atOnce: finding.atOnce };
  }
}

function toMs(us: number): number {
  return Math.round(us) / 1000;
}
