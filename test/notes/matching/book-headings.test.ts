/** Tests the first scenario of the book's section headings, in chapters 5 to 9 and in their second edition. */
import { describe, expect, test } from 'vitest';
import { createLinkReader } from '../../../src/notes/matching/document-links';
import { PUZZLES } from '../../../src/puzzles/catalogue';
import { bundledGallery } from '../../bundled';
import { withBothLineEndings } from './line-endings';

const readLinks = withBothLineEndings(createLinkReader(bundledGallery(), PUZZLES));
const firstOffer = (...lines: string[]) => readLinks(lines.join('\n')).at(lines.length - 1)?.scenarios[0]?.id;

/** The second edition lists only its new headings. A heading without an id has no scenario. Model-labelled. */
const HEADINGS = {
  'Chapter 5: Replication': `
    Leaders and Followers → replication-asynchronous
    Synchronous Versus Asynchronous Replication → replication-asynchronous
    Setting Up New Followers → follower-catches-up
    Handling Node Outages → leader-fails
    Follower failure: Catch-up recovery → follower-catches-up
    Leader failure: Failover → leader-fails
    Implementation of Replication Logs → statement-log-diverges
    Statement-based replication → statement-log-diverges
    Write-ahead log (WAL) shipping → follower-catches-up
    Logical (row-based) log replication → row-based-agrees
    Trigger-based replication →
    Problems with Replication Lag → eventually-consistent
    Reading Your Own Writes → own-write-vanishes
    Monotonic Reads → reads-go-back
    Consistent Prefix Reads → answer-before-question
    Solutions for Replication Lag → eventually-consistent
    Multi-Leader Replication → two-centres-last-write
    Use Cases for Multi-Leader Replication → two-centres-last-write
    Multi-datacenter operation → two-centres-last-write
    Clients with offline operation → offline-edit-lost
    Collaborative editing → offline-three-way
    Handling Write Conflicts → two-centres-last-write
    Synchronous versus asynchronous conflict detection → offline-keep-both
    Conflict avoidance → two-centres-last-write
    Converging toward a consistent state → two-centres-last-write
    Custom conflict resolution logic → offline-user-resolves
    Multi-Leader Replication Topologies → ring-one-leader-down
    Leaderless Replication → quorum-small
    Writing to the Database When a Node Is Down → quorum-small
    Read repair and anti-entropy → replica-stays-behind
    Quorums for reading and writing → quorum-small
    Limitations of Quorum Consistency → quorum-not-linearizable
    Monitoring staleness → staleness-ssd
    Sloppy Quorums and Hinted Handoff → sloppy-quorum-stale
    Detecting Concurrent Writes → quorum-last-write
    Last write wins (discarding concurrent writes) → offline-edit-lost
    The “happens-before” relationship and concurrency → quorum-last-write
    Capturing the happens-before relationship → quorum-last-write
    Merging concurrently written values → two-centres-siblings
    Version vectors → quorum-siblings`,
  'Chapter 6: Partitioning': `
    Partitioning and Replication → shard-range-sequential
    Partitioning of Key-Value Data → shard-range-sequential
    Partitioning by Key Range → shard-range-scan
    Partitioning by Hash of Key → shard-hash-sequential
    Skewed Workloads and Relieving Hot Spots → shard-range-sequential
    Partitioning and Secondary Indexes → index-local
    Partitioning Secondary Indexes by Document → index-local
    Partitioning Secondary Indexes by Term → index-global
    Rebalancing Partitions → rebalance-mod
    Strategies for Rebalancing → rebalance-mod
    How not to do it: hash mod N → rebalance-mod
    Fixed number of partitions → rebalance-partitions
    Dynamic partitioning → shard-range-split
    Partitioning proportionally to nodes → rebalance-ring
    Operations: Automatic or Manual Rebalancing → rebalance-mod
    Request Routing → stale-map
    Parallel Query Execution → shard-hash-scan`,
  'Chapter 7: Transactions': `
    The Slippery Concept of a Transaction → transfer-naive
    The Meaning of ACID → transfer-naive
    Atomicity → transfer-crash
    Consistency →
    Isolation → transfer-naive
    Durability → sqlite-wal-normal
    Single-Object and Multi-Object Operations → transfer-naive
    Single-object writes → transfer-crash
    The need for multi-object transactions → transfer-naive
    Handling errors and aborts → transfer-crash
    Weak Isolation Levels → isolation-table
    Read Committed → isolation-dirty-read-prevented
    No dirty reads → isolation-dirty-read
    No dirty writes → isolation-dirty-write
    Implementing read committed → isolation-dirty-read-prevented
    Snapshot Isolation and Repeatable Read → isolation-read-skew-prevented
    Implementing snapshot isolation → isolation-read-skew-prevented
    Visibility rules for observing a consistent snapshot → report-snapshot
    Indexes and snapshot isolation → isolation-read-skew-prevented
    Repeatable read and naming confusion → isolation-read-skew-prevented
    Preventing Lost Updates → isolation-lost-update
    Atomic write operations → isolation-atomic-increment
    Explicit locking → isolation-locking-read
    Automatically detecting lost updates → isolation-lost-update-prevented
    Compare-and-set → lock-compare-and-set
    Conflict resolution and replication → two-centres-last-write
    Write Skew and Phantoms → isolation-write-skew
    Characterizing write skew → isolation-write-skew
    Phantoms causing write skew → isolation-write-skew
    Materializing conflicts → isolation-phantom
    Serializability → isolation-write-skew-prevented
    Actual Serial Execution → serial-single
    Encapsulating transactions in stored procedures → serial-single
    Two-Phase Locking (2PL) → isolation-write-skew-locks
    Predicate locks → isolation-write-skew-locks
    Index-range locks → isolation-write-skew-locks
    Serializable Snapshot Isolation (SSI) → isolation-write-skew-prevented
    Pessimistic versus optimistic concurrency control → isolation-write-skew-prevented
    Decisions based on an outdated premise → isolation-write-skew-prevented
    Detecting stale MVCC reads → isolation-write-skew-prevented
    Detecting writes that affect prior reads → isolation-write-skew-prevented`,
  'Chapter 8: The Trouble with Distributed Systems': `
    Faults and Partial Failures → request-lost
    Cloud Computing and Supercomputing →
    Unreliable Networks → reply-lost
    Network Faults in Practice → reply-lost
    Detecting Faults → timeout-short
    Timeouts and Unbounded Delays → timeout-short
    Network congestion and queueing → queue-in-switch
    Synchronous Versus Asynchronous Networks → three-latencies
    Unreliable Clocks → clock-step
    Monotonic Versus Time-of-Day Clocks → clock-step
    Time-of-day clocks → clock-step
    Monotonic clocks → clock-step-monotonic
    Clock Synchronization and Accuracy → ntp-offset
    Relying on Synchronized Clocks → last-write-loses
    Timestamps for ordering events → last-write-loses
    Clock readings have a confidence interval → clock-interval
    Synchronized clocks for global snapshots → clock-interval-wait
    Process Pauses → lease-expires
    Response time guarantees → lease-expires
    Limiting the impact of garbage collection → lease-expires
    Knowledge, Truth, and Lies → primary-steps-down
    The Truth Is Defined by the Majority → raft-two-of-five
    The leader and the lock → lease-expires
    Fencing tokens → lease-expires-fenced
    Byzantine Faults → generals-three-lieutenant-lies
    Weak forms of lying →
    System Model and Reality → register-minority-crashes
    Correctness of an algorithm → register-majority-crashes
    Safety and liveness → register-majority-crashes`,
  'Chapter 9: Consistency and Consensus': `
    Consistency Guarantees →
    Linearizability → later-reader-sees-less
    What Makes a System Linearizable? → read-fits-no-order
    Relying on Linearizability → later-reader-sees-less
    Locking and leader election → lease-expires
    Constraints and uniqueness guarantees → log-first-claim-wins
    Cross-channel timing dependencies → two-channels-race
    Implementing Linearizable Systems → quorum-write-back
    Linearizability and quorums → quorum-not-linearizable
    The Cost of Linearizability → cap-answer
    The CAP theorem → cap-answer
    Linearizability and network delays → cap-no-cut
    Ordering Guarantees → lamport-name-claims
    Ordering and Causality → chat-lamport-clocks
    The causal order is not a total order → chat-lamport-clocks
    Linearizability is stronger than causal consistency → causal-during-partition
    Capturing causal dependencies → causal-during-partition
    Sequence Number Ordering → lamport-name-claims
    Noncausal sequence number generators →
    Lamport timestamps → lamport-name-claims
    Timestamp ordering is not sufficient → lamport-name-claims
    Total Order Broadcast → log-first-claim-wins
    Using total order broadcast → log-first-claim-wins
    Implementing linearizable storage using total order broadcast → log-first-claim-wins
    Implementing total order broadcast using linearizable storage → log-first-claim-wins
    Distributed Transactions and Consensus → commit-all-yes
    Atomic Commit and Two-Phase Commit (2PC) → commit-all-yes
    From single-node to distributed atomic commit → commit-all-yes
    Introduction to two-phase commit → commit-all-yes
    A system of promises →
    Coordinator failure → commit-in-doubt
    Three-phase commit →
    Distributed Transactions in Practice → commit-all-yes
    Exactly-once message processing → reply-lost-with-key
    XA transactions → commit-all-yes
    Holding locks while in doubt → commit-in-doubt
    Recovering from coordinator failure → commit-coordinator-returns
    Limitations of distributed transactions → commit-all-yes
    Fault-Tolerant Consensus → raft-crash-before-commit
    Consensus algorithms and total order broadcast → log-first-claim-wins
    Single-leader replication and consensus → raft-crash-before-commit
    Epoch numbering and quorums → raft-stale-term
    Limitations of consensus → raft-crash-before-commit
    Membership and Coordination Services → raft-lock-service
    Allocating work to nodes →
    Service discovery →
    Membership services →`,
  'Chapter 6: Replication': `
    Single-Leader Replication → replication-asynchronous
    Geographically Distributed Operation → two-centres-last-write
    Sync Engines and Local-First Software → offline-edit-lost
    Real-time collaboration, offline-first, and local-first apps → offline-edit-lost
    Dealing with Conflicting Writes → two-centres-last-write
    Manual conflict resolution → offline-user-resolves
    Automatic conflict resolution → two-centres-set
    CRDTs and Operational Transformation → two-centres-set
    Catching up on missed writes → read-repair
    Single-Leader vs. Leaderless Replication Performance → replication-asynchronous
    Multi-region operation →`,
  'Chapter 7: Sharding': `
    Pros and Cons of Sharding → shard-range-sequential
    Sharding for Multitenancy →
    Sharding of Key-Value Data → shard-range-sequential
    Sharding by Key Range → shard-range-scan
    Rebalancing key-range sharded data → shard-range-split
    Sharding by Hash of Key → shard-hash-sequential
    Hash modulo number of nodes → rebalance-mod
    Fixed number of shards → rebalance-partitions
    Sharding by hash range → shard-hash-sequential
    Consistent hashing → rebalance-ring
    Sharding and Secondary Indexes → index-local
    Local Secondary Indexes → index-local
    Global Secondary Indexes → index-global`,
  'Chapter 8: Transactions': `
    What Exactly Is a Transaction? →
    Multi-version concurrency control (MVCC) → report-snapshot
    Conditional writes (compare-and-set) → lock-compare-and-set
    Distributed Transactions → commit-all-yes
    Two-Phase Commit (2PC) → commit-all-yes
    Distributed Transactions Across Different Systems → commit-all-yes
    Database-internal Distributed Transactions → commit-all-yes
    Exactly-once message processing revisited → photos-same-names`,
  'Chapter 9: The Trouble with Distributed Systems': `
    The Limitations of TCP → frame-lost-tcp
    The Majority Rules → raft-two-of-five
    Distributed Locks and Leases → lease-expires
    Fencing off zombies and delayed requests → lease-expires-fenced
    Fencing with multiple replicas → lease-expires-fenced
    Formal Methods and Randomized Testing →
    Deterministic simulation testing →`,
  'Chapter 10: Consistency and Consensus': `
    ID Generators and Logical Clocks → chat-lamport-clocks
    Logical Clocks → chat-lamport-clocks
    Hybrid logical clocks → chat-hybrid-clocks
    Lamport/hybrid logical clocks vs. vector clocks → chat-hybrid-clocks
    Linearizable ID Generators → later-reader-sees-less
    Enforcing constraints using logical clocks → lamport-name-claims
    Consensus → raft-crash-before-commit
    The Many Faces of Consensus → raft-crash-before-commit
    Single-value consensus → paxos-two-phases
    Compare-and-set as consensus → lock-compare-and-set
    Shared logs as consensus → log-first-claim-wins
    Fetch-and-add as consensus →
    Atomic commitment as consensus → commit-in-doubt
    Consensus in Practice → raft-crash-before-commit
    Using shared logs → log-first-claim-wins
    From single-leader replication to consensus → raft-crash-before-commit
    Subtleties of consensus → raft-crash-before-commit
    Pros and cons of consensus → raft-crash-before-commit
    Coordination Services → raft-lock-service`,
};

test.each(Object.entries(HEADINGS))('the headings of %s', (chapter, table) => {
  const rows = table.trim().split(/\s*\n\s*/);
  const headings = rows.map((row) => row.split(' →')[0]!);
  const found = headings.map((heading) => `${heading} → ${firstOffer(`# ${chapter}`, `## ${heading}`) ?? ''}`.trim());
  expect(found).toEqual(rows);
});

describe('the rest of a line and its context', () => {
  const CONSENSUS = '# Chapter 9: Consistency and Consensus';
  test.each([
    [CONSENSUS, '- Even with w + r > n, a read need not be linearizable.', 'quorum-not-linearizable'],
    [CONSENSUS, '- A strict quorum is too weak for linearizability.', 'quorum-not-linearizable'],
    [CONSENSUS, '- Leaderless replication (usually not linearizable)', 'quorum-not-linearizable'],
    [CONSENSUS, '- Условие w + r > n не гарантирует линеаризуемость.', 'quorum-not-linearizable'],
    [CONSENSUS, '- **Synchronous read repair** makes the reads of a quorum linearizable.', 'quorum-write-back'],
    ['# Chapter 5: Replication', '- With w + r > n, every read meets a replica that has the write.', 'quorum-majority'],
    ['## Двухфазная фиксация', '- Решение координатора — точка невозврата.', undefined],
    ['## Sagas', '- Оплата — точка невозврата.', 'saga-pivot'],
    ['## Саги', '- Оплата — точка невозврата.', 'saga-pivot'],
  ])('%s: %s', (heading, line, id) => {
    expect(firstOffer(heading, line)).toBe(id);
  });
});
