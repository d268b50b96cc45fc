/** The chapter note and the bundled scenario that explain a finding. Many findings, such as an exception, have none. */
import type { Finding, KnownFault } from '../span-report/explanation';
import { CONFLICT_NOTES, POOL_NOTE } from '../span-report/overlaps';
import type { BackgroundNote } from '../span-report/overlaps';

interface Lesson extends BackgroundNote {
  /** The scenario, as a link relative to the page. */
  readonly scenario: string;
}

const NETWORKS = 'ch8/unreliable-networks';
const RESPONSE_TIME = 'ch1-4/response-time';

export const LESSONS = {
  unknownOutcome: lesson('Timeouts: unknown outcome', NETWORKS, 'unknown-outcome', 'ch8/reply-lost'),
  lateReply: lesson('Timeouts: unknown outcome', NETWORKS, 'unknown-outcome', 'ch8/reply-late'),
  lostReply: lesson('Lost requests and replies', NETWORKS, 'indistinguishable-failures', 'ch8/cannot-tell-apart'),
  crash: lesson('Crashed servers', NETWORKS, 'node-crash', 'ch8/shop-down'),
  idempotency: lesson('Retries and idempotency keys', NETWORKS, 'idempotency-keys', 'ch8/reply-lost-with-key'),
  redelivery: lesson('At-least-once delivery', NETWORKS, 'offset-commits', 'ch8/reply-lost-with-key'),
  atomicity: lesson('Atomicity', 'ch7/transfer', 'atomicity', 'ch7/transfer-crash'),
  queries: lesson('N+1 queries', RESPONSE_TIME, 'n1-queries', 'ch1-4/n-plus-one'),
  hedging: lesson('Hedged requests', RESPONSE_TIME, 'hedged-requests', 'ch1-4/fan-out-hedged'),
  quorums: lesson(
    'Quorums and slow replicas',
    'ch5/quorums',
    'slow-replicas-and-tail-latency',
    'ch5/jitter-wait-for-quorum',
  ),
  queueing: { ...POOL_NOTE, scenario: scenarioLink('ch8/queued-and-late') },
  locks: { ...CONFLICT_NOTES.deadlock, scenario: scenarioLink('ch7/isolation-write-skew-locks') },
  serializability: { ...CONFLICT_NOTES.serialization, scenario: scenarioLink('ch7/isolation-write-skew-prevented') },
} as const satisfies Record<string, Lesson>;

const FAULT_LESSONS: { readonly [F in KnownFault]: Lesson } = {
  timeout: LESSONS.unknownOutcome,
  disconnect: LESSONS.lostReply,
  refused: LESSONS.crash,
  'pool-timeout': LESSONS.queueing,
  deadlock: LESSONS.locks,
  'lock-timeout': LESSONS.locks,
  serialization: LESSONS.serializability,
};

/** A write that ran twice takes precedence over the kind of the finding. */
export function lessonOf(finding: Finding): Lesson | undefined {
  if (finding.operations !== undefined && finding.operations.length > 0) return LESSONS.idempotency;
  switch (finding.kind) {
    case 'failure':
      if (finding.cancellation === undefined) return finding.fault && FAULT_LESSONS[finding.fault];
      return finding.cancellation.responses === 1 ? LESSONS.hedging : LESSONS.quorums;
    case 'retry':
      if (finding.fault !== undefined) return FAULT_LESSONS[finding.fault];
      return finding.queued && (finding.queued.published > 1 ? LESSONS.idempotency : LESSONS.redelivery);
    case 'late':
      return finding.isDisconnected ? LESSONS.lostReply : LESSONS.lateReply;
    case 'duplicate':
      return LESSONS.idempotency;
    case 'write':
      if (finding.doubt === 'no-response' || finding.doubt === 'no-commit-response') return LESSONS.unknownOutcome;
      // Any other doubt is a gap in the spans, and not in what the program knows.
      return finding.doubt === undefined ? LESSONS.atomicity : undefined;
    case 'repeated':
      return LESSONS.queries;
    case 'pool':
      return LESSONS.queueing;
    case 'recorded':
      return undefined;
  }
}

function lesson(title: string, page: string, anchor: string, scenario: string): Lesson {
  return { title, page, anchor, scenario: scenarioLink(scenario) };
}

function scenarioLink(id: string): string {
  return `../../scenarios/${id}.scenario.yaml`;
}
