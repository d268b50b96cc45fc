/** Derives the status that the lists show for a trace from the findings of its analysis. */
import { runToEnd } from '../base/job';
import { analyzeSpans } from '../explain/analysis/analyze';
import { hasFailed } from '../formats/spans/span-error';
import { isConnectionLost } from '../formats/spans/outcome';
import type { Span } from '../formats/spans/span';
import { SPAN_FLAG } from '../explain/result/explanation';
import type { TraceStatus, TraceSummary } from '../explain/result/explanation';
import { FINDING_KINDS } from '../explain/result/finding-kinds';

/** Returns the most severe status, or undefined if no span failed. */
export function traceStatus({ failed }: TraceSummary, spans: readonly Span[]): TraceStatus | undefined {
  if (failed) return 'failed';
  // Every remaining status needs a failed span, so a healthy trace is not analyzed.
  if (!spans.some(hasFailed)) return undefined;
  const { findings, spans: table } = runToEnd(analyzeSpans(spans, { oneClock: true }));
  const problems = findings.filter(({ kind }) => FINDING_KINDS[kind].status !== undefined);
  // A `late` finding names the server span, and the others name the calls.
  const calls = problems.flatMap(({ kind, spans: found }) =>
    found.map((i) => (kind === 'late' ? table.parent[i]! : i)),
  );
  const isResponseLost = (i: number): boolean =>
    (table.flags[i]! & SPAN_FLAG.hasServer) !== 0 && hasFailed(spans[i]!) && isConnectionLost(spans[i]!);
  // The diagram draws the response on a broken connection as lost, even if the server finished later.
  if (calls.some(isResponseLost)) return 'lost';
  return problems[0] && FINDING_KINDS[problems[0].kind].status;
}
