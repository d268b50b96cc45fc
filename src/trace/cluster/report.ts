/** What the logs of a cluster show: who led when, and the findings. It is a fact of the trace of these logs. */
import { countText } from '../../base/wording/count';
import { sourceFormat } from '../origin';
import type { Trace, TraceHeader } from '../trace';

/** The id of the format whose traces have a report. */
export const CLUSTER_LOG = 'cluster-log';

export function isClusterLog(header: TraceHeader): boolean {
  return sourceFormat(header) === CLUSTER_LOG;
}

/** Times are microseconds on the time axis of the trace. */
export interface ClusterReport {
  /** What the logs show if there is no finding, or why no finding can be given. */
  readonly summary: string;
  readonly leaders: readonly Leader[];
  /** In the order of `when`. */
  readonly findings: readonly ClusterFinding[];
  readonly rules: readonly RuleMatches[];
  /** What the reader did not cover, such as the lines beyond a limit. */
  readonly holes: readonly string[];
}

export interface Leader {
  readonly node: string;
  readonly term: number | undefined;
  readonly fromUs: number;
  readonly toUs: number;
  /**
   * `last-line`: the node crashed or its log ends at an unknown time after `toUs`. `replaced`: its log is missing, and
   * another node leads from `toUs`. `reported-lost`: a node lost it at `toUs`, long before a peer reported it in
   * another role. `open`: it leads until the logs end.
   */
  readonly end:
    | 'stepped-down'
    | 'shut-down'
    | 'last-line'
    | 'replaced'
    | 'reported-follower'
    | 'reported-lost'
    | 'open';
  /** The term, the period and the stalls, in words. */
  readonly text: string;
  readonly event: number;
}

export interface ClusterFinding {
  readonly kind: 'no-leader' | 'failover' | 'two-leaders' | 'stale-leader' | 'diverged';
  /** The earlier leader comes first. For `no-leader`: the nodes that complain, or else the leader. */
  readonly nodes: readonly string[];
  /**
   * For `no-leader`: the time from the leader's exit, or else the first complaint, to the election, the recovery or the
   * last complaint. For a failover: the time since the old leader's exit or last line. For two leaders:
   * their overlap. Otherwise 0.
   */
  readonly us: number;
  /** For a failover: the time from the old leader's exit, or else from the first complaint, to the new leader. */
  readonly minUs?: number;
  /** For a change of leader: the time from the complaint in the headline to the new leader. */
  readonly sinceComplaintUs?: number | undefined;
  /** For complaints without a recovery: the time from the last complaint to the end of the logs. */
  readonly remainingUs?: number | undefined;
  /** For `no-leader` and a failover: the number of candidacies, without the winning one. */
  readonly elections?: number;
  /** For `diverged`: true if the protocol intends it, as when Raft truncates uncommitted entries. */
  readonly isSafe?: boolean;
  /** For `no-leader`: the start of `us`. */
  readonly atUs: number;
  /** The logged time of the line that the headline begins with, or '' if the logs have no times. */
  readonly when: string;
  /** The result in one or two sentences. */
  readonly headline: string;
  /** The evidence and the consequence. */
  readonly detail: string;
  /** For a change of leader in logs with times: the facts of `headline` and `detail`. */
  readonly timeline?: FindingTimeline | undefined;
  readonly event: number;
  /** The rows of the lines that the text names, ascending. */
  readonly events: readonly number[];
  /** The rows at both ends of the longest length in the headline. */
  readonly period?: { readonly from: number; readonly to: number } | undefined;
  readonly lesson: ClusterLesson;
}

interface FindingTimeline {
  /** In the order of time. */
  readonly entries: readonly { readonly when: string; readonly text: string }[];
  /** The sentences that refer to no single line. */
  readonly untimed: string;
}

/** The kinds of finding by severity, the worst first. A loss of contact and a failover differ only in their length. */
const SEVERITY: { readonly [K in ClusterFinding['kind']]: number } = {
  'two-leaders': 0,
  diverged: 1,
  'no-leader': 2,
  failover: 2,
  'stale-leader': 3,
};

/** Returns the finding at which a view opens: the longest of the most severe kind, or the first of equal ones. */
export function worstFinding({ findings }: Pick<ClusterReport, 'findings'>): ClusterFinding | undefined {
  // A divergence that the protocol intends loses no committed data.
  const severityOf = ({ kind, isSafe }: ClusterFinding): number => (isSafe ? SEVERITY['stale-leader'] : SEVERITY[kind]);
  const lengthOf = ({ us, minUs }: ClusterFinding): number => minUs ?? us;
  return findings.toSorted((a, b) => severityOf(a) - severityOf(b) || lengthOf(b) - lengthOf(a))[0];
}

export interface RuleMatches {
  readonly file: string;
  readonly line: number;
  readonly match: string;
  readonly isBundled: boolean;
  readonly lines: number;
}

/** The line of a log that an event comes from. */
export interface LogPosition {
  /** Undefined if the log is a single file. */
  readonly file: string | undefined;
  readonly line: number;
  /** The line in the joined text of all files. */
  readonly joinedLine: number;
  readonly text: string;
}

export interface ClusterLogs {
  readonly report: ClusterReport;
  /** Says why the report is empty: no pattern matches the logs, or their writers or their order are unknown. */
  readonly noVerdict: string | undefined;
  /** The texts of the patterns into which a value of a line was filled, each with `…` in place of that value. */
  readonly withoutValues: ReadonlyMap<string, string>;
  lineOf(event: number): LogPosition | undefined;
}

/** The chapter note and the bundled scenario that explain a finding. */
export const CLUSTER_LESSONS = {
  failover: lesson('Failover', 'ch5/failover', 'automatic-and-manual-failover', 'ch5/failover-automatic-crash'),
  election: lesson('Failover by election', 'ch8/consensus', 'log-replication-and-failover', 'ch8/raft-failover'),
  'split-brain': lesson('Split brain', 'ch5/failover', 'split-brain', 'ch5/split-brain'),
  'election-safety': lesson('Leader election', 'ch8/consensus', 'leader-election', 'ch8/raft-two-leaders'),
  'stale-leader': lesson('Stale leader', 'ch8/majority', 'stale-leader', 'ch8/declared-dead'),
  divergence: lesson('Log divergence', 'ch5/failover', 'log-divergence-and-rewind', 'ch5/leader-fails'),
};
type ClusterLesson = keyof typeof CLUSTER_LESSONS;

/** `scenario` of the result is a link relative to the page. */
function lesson(
  title: string,
  page: string,
  anchor: string,
  id: string,
): { readonly [K in 'title' | 'page' | 'anchor' | 'scenario']: string } {
  return { title, page, anchor, scenario: `../../scenarios/${id}.scenario.yaml` };
}

/** Undefined for any other trace, and while the logs are being read. */
export function clusterLogsOf({ origin }: Trace): ClusterLogs | undefined {
  return origin.kind === 'log' ? origin.cluster : undefined;
}

/** Says that the report covers only a part of the logs. Undefined if it covers all. */
export function incompleteLogsText({ holes }: ClusterReport): string | undefined {
  return holes.length === 0 ? undefined : `The logs are incomplete, so findings may be missing. ${holes.join(' ')}`;
}

/** Returns the findings, the leaders and the matches of the user's rules as text. */
export function clusterReportLines(report: ClusterReport): string[] {
  const { summary, leaders, findings, rules } = report;
  const incomplete = incompleteLogsText(report);
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : ['', title, ...lines.map((line) => `  ${line}`)];
  return [
    ...(incomplete === undefined ? [] : ['', incomplete]),
    ...section(
      'Findings',
      findings.length === 0
        ? [summary]
        : findings.flatMap(({ when, headline, detail }) => [
            `${when}  ${headline}`.trim(),
            ...(detail === '' ? [] : [`  ${detail}`]),
          ]),
    ),
    ...section(
      'Leaders',
      leaders.map(({ node, text }) => (text === '' ? node : `${node}: ${text}`)),
    ),
    ...section(
      'Patterns',
      rules
        .filter(({ isBundled }) => !isBundled)
        .map(({ file, line, lines }) => `${file}:${line}: ${countText(lines, 'line')}`),
    ),
  ].slice(1);
}
