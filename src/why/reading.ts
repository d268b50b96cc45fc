/** The sections of the chapter notes that explain the design choices of the bundled models. */
import type { Setting } from './parameters';

/** For each model: its page, and the heading for `param` or, more specifically, for `param: value`. */
const SECTIONS: { readonly [model: string]: readonly [page: string, headings: { readonly [choice: string]: string }] } =
  {
    canary: ['ch1-4/old-and-new-code', { keepUnknown: 'forward-compatibility' }],
    'cut-register': ['ch1-4/consistent-or-available', { mode: 'choosing-consistency' }],
    'cache-regions': [
      'ch5/caches-in-two-regions',
      { lease: 'leases', invalidate: 'invalidation-and-replication-lag', marker: 'remote-markers' },
    ],
    'chain-replication': ['ch5/chain-replication', { answers: 'head-and-tail', resend: 'failover-in-a-chain' }],
    failover: [
      'ch5/failover',
      {
        fence: 'split-brain',
        rejoin: 'log-divergence-and-rewind',
        numbers: 'reused-primary-keys',
        recovery: 'automatic-and-manual-failover',
        waitFor: 'leader-failure',
      },
    ],
    kafka: [
      'ch5/kafka',
      {
        acks: 'acks-and-the-high-watermark',
        unclean: 'unclean-leader-election',
        truncateBy: 'log-truncation-and-leader-epochs',
        eligible: 'the-last-replica-standing',
        minInsync: 'in-sync-replicas',
      },
    ],
    'log-shipping': [
      'ch5/leaders-and-followers',
      { waitFor: 'synchronous-and-asynchronous-replication', commit: 'commit-durability' },
    ],
    'multi-leader': [
      'ch5/several-leaders',
      {
        causal: 'consistent-prefix-reads',
        topology: 'replication-topologies',
        'merge: siblings': 'write-conflicts',
        merge: 'crdts',
      },
    ],
    'offline-notes': ['ch5/offline-clients', { merge: 'conflict-detection-and-three-way-merge' }],
    'quorum-store': [
      'ch5/quorums',
      {
        versions: 'concurrent-writes',
        sloppy: 'sloppy-quorums-and-hinted-handoff',
        repair: 'read-repair-and-anti-entropy',
        antiEntropy: 'read-repair-and-anti-entropy',
        r: 'read-and-write-quorums',
        w: 'read-and-write-quorums',
      },
    ],
    'replica-reads': [
      'ch5/replication-lag',
      {
        'readFrom: sticky': 'monotonic-reads',
        readFrom: 'reading-your-own-writes',
        shared: 'cross-device-read-after-write-consistency',
      },
    ],
    machines: ['ch6/machines', { locking: 'locking-on-a-shared-disk', architecture: 'single-points-of-failure' }],
    rebalancing: [
      'ch6/rebalancing',
      {
        'strategy: partitions': 'fixed-partitions',
        strategy: 'consistent-hashing',
        virtualNodes: 'consistent-hashing',
      },
    ],
    'serial-partitions': [
      'ch6/serial-partitions',
      {
        'scheme: speculative': 'speculation',
        scheme: 'multi-partition-transactions',
        oneOrder: 'deadlocks-and-global-ordering',
      },
    ],
    sharding: ['ch6/sharding', { by: 'hot-spots', salt: 'hot-keys-and-salting' }],
    'slot-migration': [
      'ch6/request-routing',
      { ids: 'deduplication-during-a-migration', handover: 'slot-migration', redirect: 'stale-partition-maps' },
    ],
    isolation: ['ch7/isolation', { level: 'anomalies-by-isolation-level' }],
    'ordered-first': ['ch7/distributed-sql', { order: 'deterministic-transactions' }],
    'photo-folder': [
      'ch7/files-and-crashes',
      { method: 'idempotent-recovery', syncOutput: 'directory-sync', names: 'idempotent-recovery' },
    ],
    saga: ['ch7/sagas', { idempotent: 'saga-log-and-recovery' }],
    'shopping-list': [
      'ch7/files-and-crashes',
      {
        'method: journal': 'rollback-journal',
        'method: log': 'write-ahead-log',
        method: 'atomic-rename',
        syncFirst: 'atomic-rename',
        syncDirectory: 'atomic-rename',
      },
    ],
    sqlite: ['ch7/files-and-crashes', { synchronous: 'sqlite-durability' }],
    transfer: ['ch7/transfer', { write: 'intents-and-the-transaction-record', read: 'consistent-reads' }],
    uncertainty: ['ch7/distributed-sql', { restart: 'uncertainty-interval' }],
    'abd-register': [
      'ch8/system-models',
      { rule: 'guarantees-in-each-model', storage: 'node-failure-models', writeBack: 'guarantees-in-each-model' },
    ],
    'adaptive-timeout': ['ch8/timeouts', { karn: 'tcp-retransmission-timeout' }],
    'byzantine-generals': ['ch8/byzantine-faults', { algorithm: 'signatures' }],
    'commit-wait': ['ch8/clock-intervals', { commitWait: 'commit-wait' }],
    deadlines: ['ch8/clocks', { deadline: 'deadline-propagation' }],
    'declared-dead': ['ch8/majority', { trust: 'stepping-down' }],
    'elapsed-time': ['ch8/clocks', { clock: 'clock-steps' }],
    'failure-detector': ['ch8/timeouts', { queueLimit: 'cascading-failure' }],
    'last-write-wins': ['ch8/ordering-events', { order: 'version-vectors' }],
    lease: ['ch8/process-pauses', { fencing: 'fencing-tokens' }],
    'logical-clocks': [
      'ch8/logical-clocks',
      { 'clock: lamport': 'lamport-clocks', 'clock: vector': 'vector-clocks', clock: 'hybrid-logical-clocks' },
    ],
    'only-one': ['ch8/majority', { decide: 'compare-and-set-through-a-quorum' }],
    paxos: ['ch8/consensus', { storage: 'stable-storage' }],
    raft: ['ch8/consensus', { onlyCurrentTerm: 'the-commit-rule-figure-8', quorum: 'majority-quorums' }],
    reachability: ['ch8/partitions-and-delays', { evidence: 'round-trip-checks' }],
    'request-reply': ['ch8/unreliable-networks', { idempotencyKey: 'idempotency-keys' }],
    'voice-call': ['ch8/tcp-and-udp', { transport: 'loss-versus-delay' }],
  };

/** Returns `chapter/page#heading`, or undefined if the setting is no design choice of a bundled model. */
export function sectionOf(model: string, { param, value }: Setting): string | undefined {
  const [page, headings] = SECTIONS[model] ?? [];
  const heading = headings?.[`${param}: ${String(value)}`] ?? headings?.[param];
  return heading === undefined ? undefined : `${page}#${heading}`;
}
