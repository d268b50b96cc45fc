/** The table of the kinds of finding. The compiler requires an entry for each member of `Finding`. */
import type { Explanation, Finding, RepeatedOperation, TraceStatus, Verdict } from './explanation';

interface FindingKind {
  /** The position in a list of findings, lowest first. `rankOf` has the exceptions. */
  readonly rank: number;
  /** The status that the finding gives its trace in a list, if any. */
  readonly status: TraceStatus | undefined;
  /** A codicon. */
  readonly icon: string;
  /** The words for the kind in a list, if they are not those of its status. */
  readonly term: string | undefined;
  /** The finding states where time went, and nothing failed or was written twice. */
  readonly costsOnlyTime: boolean;
  /** The story and the pictures show each of its spans. */
  readonly isAlwaysDrawn: boolean;
  /** Its spans wait for connections that other requests may hold. */
  readonly waitsForPool: boolean;
  /** What the findings of one problem share: their route or job, their callee, or their error or else operation. */
  readonly groupedBy: 'handler' | 'peer' | 'error';
}

const FINDING_KINDS: { readonly [K in Finding['kind']]: FindingKind } = {
  failure: {
    rank: 3,
    status: 'errors',
    icon: 'error',
    term: 'failure',
    costsOnlyTime: false,
    isAlwaysDrawn: true,
    waitsForPool: false,
    groupedBy: 'error',
  },
  late: {
    rank: 1,
    status: 'late',
    icon: 'warning',
    term: undefined,
    costsOnlyTime: false,
    isAlwaysDrawn: false,
    waitsForPool: false,
    groupedBy: 'error',
  },
  duplicate: {
    rank: 1,
    status: 'twice',
    icon: 'warning',
    term: undefined,
    costsOnlyTime: false,
    isAlwaysDrawn: false,
    waitsForPool: false,
    groupedBy: 'error',
  },
  write: {
    rank: 1,
    status: 'errors',
    icon: 'warning',
    term: 'write of a failed request',
    costsOnlyTime: false,
    isAlwaysDrawn: false,
    waitsForPool: false,
    groupedBy: 'error',
  },
  retry: {
    rank: 2,
    status: 'retried',
    icon: 'debug-restart',
    term: undefined,
    costsOnlyTime: false,
    isAlwaysDrawn: true,
    waitsForPool: false,
    groupedBy: 'error',
  },
  repeated: {
    rank: 5,
    status: 'repeated',
    icon: 'sync',
    term: undefined,
    costsOnlyTime: true,
    isAlwaysDrawn: false,
    waitsForPool: false,
    groupedBy: 'handler',
  },
  pool: {
    rank: 2,
    status: 'pool',
    icon: 'watch',
    term: undefined,
    costsOnlyTime: true,
    isAlwaysDrawn: true,
    waitsForPool: true,
    groupedBy: 'peer',
  },
  recorded: {
    rank: 7,
    status: 'recorded',
    icon: 'warning',
    term: undefined,
    costsOnlyTime: false,
    isAlwaysDrawn: false,
    waitsForPool: false,
    groupedBy: 'error',
  },
};

export function findingKind({ kind }: Pick<Finding, 'kind'>): FindingKind {
  return FINDING_KINDS[kind];
}

export const HEALTHY_RANK = 4;

interface VerdictKind {
  readonly level: 'problem' | 'warning' | 'neutral';
  readonly severity: number;
  /** Returns the words of the list, the diagram and the report. `times` is `twice` or `3 times`. */
  words(times: string): string;
}

export const VERDICTS: { readonly [V in Verdict]: VerdictKind } = {
  'written-twice': { level: 'problem', severity: 5, words: (times) => `written ${times}` },
  'sent-twice': { level: 'warning', severity: 4, words: (times) => `sent ${times}` },
  'maybe-written-twice': { level: 'warning', severity: 3, words: (times) => `may have written ${times}` },
  'ran-twice': { level: 'neutral', severity: 1, words: (times) => `ran ${times}` },
};
/** The severity of executions that succeeded, and share no recorded operation. */
const UNRECORDED_SEVERITY = 2;

export function severityOf([worst]: readonly RepeatedOperation[]): number {
  return worst === undefined ? UNRECORDED_SEVERITY : VERDICTS[worst.verdict].severity;
}

/** Returns whether there are repeated operations, and all of them may be idempotent. */
export function isNeutral([worst]: readonly RepeatedOperation[]): boolean {
  return worst?.verdict === 'ran-twice';
}

/** The most severe operation decides. */
export function verdictOf({ operations }: Finding): Verdict | undefined {
  return operations?.[0]?.verdict;
}

/** The statuses of a trace, most severe first. A list orders traces by `rank`, and then by duration. */
export const TRACE_STATUSES: { readonly [S in TraceStatus]: { readonly text: string; readonly rank: number } } = {
  failed: { text: 'failed', rank: 0 },
  'written-twice': { text: VERDICTS['written-twice'].words('twice'), rank: 1 },
  'sent-twice': { text: VERDICTS['sent-twice'].words('twice'), rank: 2 },
  'maybe-written-twice': { text: VERDICTS['maybe-written-twice'].words('twice'), rank: 2 },
  lost: { text: 'response lost', rank: 2 },
  late: { text: 'late response', rank: 2 },
  twice: { text: 'may have been done twice', rank: 2 },
  exhausted: { text: 'failed after retries', rank: 2 },
  retried: { text: 'retried', rank: 3 },
  errors: { text: 'failed spans', rank: 3 },
  repeated: { text: 'N+1 calls', rank: HEALTHY_RANK },
  pool: { text: 'pool wait', rank: HEALTHY_RANK },
  recorded: { text: 'error recorded', rank: 3 },
  'ran-twice': { text: `retried, a write ${VERDICTS['ran-twice'].words('twice')}`, rank: 3 },
  'one-write': { text: 'retried, one write seen', rank: 3 },
};

const SLOW_FACTOR = 5;
const SLOW_GROWTH_US = 100_000;

export function isSlow(us: number, usualUs: number): boolean {
  return us >= usualUs * SLOW_FACTOR && us >= usualUs + SLOW_GROWTH_US;
}

/** Returns whether a whole trace is slow beside the median of its similar traces. */
export function isSlowerThanUsual({ summary, comparison, focus }: Explanation): boolean {
  return focus === undefined && comparison?.medianOf !== undefined && isSlow(summary.us, comparison.other.us);
}

export function isProblem(status: TraceStatus | undefined): boolean {
  return status !== undefined && status !== 'one-write' && status !== 'ran-twice';
}

/**
 * The error of a failed request is first, then its callers, then a repeated write. A failure or delay from which a
 * retry recovered follows the other failures, and a neutral cancellation and the recorded errors are last.
 */
export function rankOf(finding: Finding): number {
  if (finding.kind === 'recorded' && finding.leads) return -3;
  if (finding.kind === 'failure' && (finding.leads === true || finding.fatal)) return finding.leads === true ? -2 : -1;
  if (finding.kind === 'failure' && finding.cancellation !== undefined) return 6;
  if (isHandledCancellation(finding)) return 8;
  if (verdictOf(finding) === 'written-twice') return 0;
  return finding.isRecovered === true && finding.kind !== 'retry' ? 4 : FINDING_KINDS[finding.kind].rank;
}

/** Returns the status and the icon of a finding. Its writes take precedence over its kind. */
export function presentationOf(finding: Finding): Pick<FindingKind, 'status' | 'icon'> {
  if (finding.kind === 'failure' && finding.cancellation !== undefined) return { status: undefined, icon: 'info' };
  if (isHandledCancellation(finding)) return { ...FINDING_KINDS.recorded, status: undefined, icon: 'info' };
  const verdict = verdictOf(finding);
  if (verdict !== undefined && verdict !== 'ran-twice') return { ...FINDING_KINDS.duplicate, status: verdict };
  const kind = FINDING_KINDS[finding.kind];
  if (finding.kind === 'retry' && finding.attempts.at(-1)!.result === 'failed')
    return { ...kind, status: 'exhausted', icon: 'error' };
  return finding.isRecovered === true ? { ...kind, status: verdict ?? 'one-write', icon: 'info' } : kind;
}

export function isHandledCancellation(finding: Finding): boolean {
  return finding.kind === 'recorded' && finding.isHandledCancellation;
}
