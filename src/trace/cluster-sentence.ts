/** Makes the worst finding about a cluster the sentence below its diagram. */
import { clusterLogsOf, worstFinding } from './cluster/report';
import type { Sentence } from './sentence';
import type { Trace } from './trace';

/** Only a violation is red. The logs do not show whether a failover or a loss of contact did any harm. */
export function clusterSentence(trace: Trace): Sentence | undefined {
  const report = clusterLogsOf(trace)?.report;
  const finding = report && worstFinding(report);
  if (finding === undefined) return undefined;
  const { kind, event, headline, nodes, isSafe, period } = finding;
  const isOverlap = kind === 'two-leaders' || kind === 'stale-leader';
  const isFailure = kind === 'two-leaders' || (kind === 'diverged' && isSafe !== true);
  return {
    event,
    text: headline,
    kind: isFailure ? 'failure' : 'neutral',
    ...(period && { period: isOverlap ? { ...period, nodes } : period }),
  };
}
