/** The predictions on the path of chapter 5, by scenario id. */
import type { Predictions } from './prediction';

export const REPLICATION: Predictions = {
  'replication-asynchronous': {
    title: 'Asynchronous replication: the primary crashes',
    setup:
      'The primary replicates asynchronously, and acknowledges alice’s write as soon as its own disk has it. It then crashes permanently, which discards any message that has not arrived yet.',
    ask: 'standby-1 will be promoted. What does alice read from it?',
    choices: [
      {
        text: 'Her write, “2 cups of tea”.',
        reason: 'The acknowledgement meant only that the primary had stored the write.',
      },
      {
        text: 'Nothing: the result is empty.',
        right: true,
        reason: 'No standby has received the log entry, so the acknowledged write is lost.',
      },
      {
        text: 'An error: a log entry is missing.',
        reason: 'standby-1 can’t know about an entry that it has never received.',
      },
    ],
    lastShown: { kind: 'crash' },
    deciding: { kind: 'return', name: 'read' },
    fact: 'nothing',
  },
  'replication-semi-synchronous': {
    title: 'Semi-synchronous replication: two standbys',
    setup:
      'The primary replicates semi-synchronously to two standbys. A log entry takes 20 ms to reach standby-1, and 40 ms to reach standby-2.',
    ask: 'The primary has flushed alice’s write and sent it to both standbys. When does it acknowledge the write?',
    choices: [
      {
        text: 'Now, before any confirmation.',
        reason: 'That is asynchronous replication. A crash could then lose an acknowledged write.',
      },
      {
        text: 'When standby-1 has confirmed it.',
        right: true,
        reason: 'One confirmation is enough. The write then survives the crash if that standby is promoted.',
      },
      {
        text: 'When both standbys have confirmed it.',
        reason: 'That is synchronous replication. One failed standby would then block all writes.',
      },
    ],
    lastShown: { kind: 'send', type: 'Wal', nth: 2 },
    deciding: { kind: 'deliver', type: 'Progress', nth: 2 },
    fact: 'standby-1',
  },
  'leader-fails': {
    title: 'Failover: the old leader rejoins',
    setup:
      'db-1 acknowledges the write “honey” and crashes before it replicates the write. db-2 is promoted and accepts “bread”. Then db-1 restarts.',
    ask: 'db-1 learns that db-2 is the leader. What does it do with “honey”?',
    choices: [
      {
        text: 'It sends the write to db-2.',
        reason:
          'Log entries go only from the leader to its followers, and db-2 already has another entry at that position.',
      },
      { text: 'It keeps the write in its own log.', reason: 'The two logs would then differ permanently.' },
      {
        text: 'It truncates the write from its log.',
        right: true,
        reason: 'A follower’s log must match the leader’s log, even if that discards an acknowledged write.',
      },
    ],
    lastShown: { kind: 'deliver', type: 'Follow', node: 'db-1' },
    deciding: { kind: 'state', node: 'db-1', set: { log: [] }, nth: 2 },
    fact: 'truncates',
  },
  'split-brain': {
    title: 'Failover: the leader is only unreachable',
    setup:
      'A network partition separates the leader db-1 and alice from the other nodes. The monitor times out and promotes db-2.',
    ask: 'db-2 has received the promotion. What do the two databases do now?',
    choices: [
      {
        text: 'Both accept writes.',
        right: true,
        reason: 'No message tells db-1 that it was replaced. This is split brain, and both will sell the same seat.',
      },
      { text: 'Only db-2 accepts writes.', reason: 'db-1 can’t learn of the new epoch until the partition heals.' },
      {
        text: 'Only db-1 accepts writes.',
        reason: 'db-2 doesn’t wait for db-1 to step down. If it waited, it could never replace a crashed leader.',
      },
    ],
    lastShown: { kind: 'deliver', type: 'Promote' },
    deciding: { kind: 'violation', name: 'one-leader' },
    fact: 'both accept',
  },
  'split-brain-fenced': {
    title: 'STONITH: failover with a remote power switch',
    setup:
      'A network partition separates the leader db-1 from the monitor. The monitor can still reach the power switch of db-1.',
    ask: 'The monitor has asked the switch to power db-1 off. When does it promote db-2?',
    choices: [
      {
        text: 'Immediately after that request.',
        reason: 'The request to the switch could be lost, and then there would be two leaders.',
      },
      {
        text: 'When db-1 confirms that it has stepped down.',
        reason: 'The monitor can’t reach db-1. That is why it uses the switch.',
      },
      {
        text: 'When the switch confirms that db-1 is off.',
        right: true,
        reason: 'Only this confirmation proves that db-1 accepts no more writes.',
      },
    ],
    lastShown: { kind: 'send', type: 'SwitchOff' },
    deciding: { kind: 'deliver', type: 'IsOff' },
    fact: 'is off',
  },
  'own-write-vanishes': {
    title: 'Replication lag: alice reads from a follower',
    setup:
      'alice writes a post to the leader, and then reads it from a follower. Asynchronous replication to the followers takes 150 ms.',
    ask: 'alice’s read has reached follower-2. What does it return?',
    choices: [
      { text: 'Her post, “hello”.', reason: 'The leader acknowledged the write without waiting for any follower.' },
      {
        text: 'Nothing: the result is empty.',
        right: true,
        reason: 'The post is still on its way to the follower, so the read is stale.',
      },
      {
        text: 'An error: the follower is behind.',
        reason: 'The follower doesn’t know that it is behind, so it neither fails nor waits.',
      },
    ],
    lastShown: { kind: 'deliver', type: 'Read' },
    deciding: { kind: 'return', name: 'get' },
    fact: 'nothing',
  },
  'own-write-from-leader': {
    title: 'Read your writes: alice reads from the leader',
    setup:
      'For one minute after a write, alice’s client reads from the leader. Asynchronous replication to the followers takes 150 ms.',
    ask: 'alice will read her post at 50 ms. What does she get?',
    choices: [
      {
        text: 'Her post, at 70 ms.',
        right: true,
        reason:
          'The leader has every write, so the replication lag doesn’t matter. The cost is more load on the leader.',
      },
      {
        text: 'Her post, after the replication.',
        reason: 'The leader doesn’t wait for asynchronous followers, for writes or for reads.',
      },
      { text: 'An empty result.', reason: 'The leader itself has stored the post.' },
    ],
    lastShown: { kind: 'return', name: 'put' },
    deciding: { kind: 'return', name: 'get' },
    fact: '70 ms',
  },
  'reads-go-back': {
    title: 'Replication lag: bob reads from two followers',
    setup:
      'bob reads twice, each time from a random follower. Replication takes 15 ms to follower-2, and 200 ms to follower-1.',
    ask: 'bob has already read “nice”. His second read has reached follower-1. What does it return?',
    choices: [
      { text: 'The comment “nice” again.', reason: 'Neither his client nor follower-1 tracks what he has read.' },
      { text: 'An error: follower-1 lags.', reason: 'follower-1 doesn’t know that it is behind.' },
      {
        text: 'Nothing: the result is empty.',
        right: true,
        reason: 'follower-1 has an older state than follower-2. This violates monotonic reads.',
      },
    ],
    lastShown: { kind: 'deliver', type: 'Read', nth: 2 },
    deciding: { kind: 'return', node: 'bob', nth: 2 },
    fact: 'nothing',
  },
  'two-centres-last-write': {
    title: 'Write conflict: last write wins with two leaders',
    setup:
      'alice adds milk to a cart in one data centre, and 20 ms later bob adds eggs in another. The leaders resolve conflicts by last write wins, and their clocks agree.',
    ask: 'Both writes are acknowledged. What does alice’s cart contain after replication?',
    choices: [
      { text: 'Both items.', reason: 'Last write wins compares whole carts. It doesn’t merge them.' },
      { text: 'Only the milk.', reason: 'Both leaders apply the same rule, so they converge to the same cart.' },
      {
        text: 'Only the eggs.',
        right: true,
        reason: 'bob’s cart has the later timestamp, so alice’s acknowledged write is discarded.',
      },
    ],
    lastShown: { kind: 'return', node: 'bob' },
    deciding: { kind: 'return', node: 'alice', nth: 2 },
    fact: 'eggs',
  },
  'two-centres-siblings': {
    title: 'Write conflict: version vectors with two leaders',
    setup: 'alice adds milk and bob adds eggs to the same cart, in two data centres. Each cart has a version vector.',
    ask: 'Both writes are acknowledged. What does alice read after replication?',
    choices: [
      {
        text: 'One cart with only the eggs.',
        reason: 'A version replaces another only if it includes it. bob had not seen the milk.',
      },
      {
        text: 'Two carts: milk | eggs.',
        right: true,
        reason: 'The writes are concurrent, so the leaders keep both as siblings. The application must merge them.',
      },
      {
        text: 'One cart with both items.',
        reason: 'Version vectors only detect the conflict. They don’t say how to merge the values.',
      },
    ],
    lastShown: { kind: 'return', node: 'bob' },
    deciding: { kind: 'return', name: 'get' },
    fact: 'milk | eggs',
  },
  'quorum-too-small': {
    title: 'Quorum with w = r = 1: a write, then a read',
    setup:
      'There are three replicas. alice’s write waits for one acknowledgement, and bob’s read then waits for one response.',
    ask: 'alice’s write was acknowledged before bob’s read began, and no message is lost. What is the worst result that he can get?',
    choices: [
      {
        text: 'Nothing: the result is empty.',
        right: true,
        reason:
          'bob uses the first response, and that replica may not have the write yet. With w + r ≤ n, the quorums need not overlap.',
      },
      {
        text: 'The value “pasta”, after a delay.',
        reason:
          'The acknowledgement meant only that one replica had stored the write, and bob doesn’t wait for that replica.',
      },
      {
        text: 'An error: the replicas differ.',
        reason: 'With r = 1, bob compares no responses. He can’t tell that a response is stale.',
      },
    ],
    lastShown: { kind: 'send', type: 'Get', nth: 3 },
    deciding: { kind: 'return', node: 'bob' },
    fact: 'nothing',
  },
  'quorum-overlaps': {
    title: 'Quorum with w = r = 2: a write, then a read',
    setup:
      'There are three replicas. alice’s write waits for two acknowledgements, and bob’s read then waits for two responses.',
    ask: 'alice’s write is acknowledged, but one replica has missed it. Two replicas will respond to bob. What is the worst result that he can get?',
    choices: [
      {
        text: 'Nothing: the result is empty.',
        reason: 'Any two replicas include one of the two that have acknowledged the write.',
      },
      {
        text: 'The value “pasta”.',
        right: true,
        reason: 'With w + r > n, the quorums overlap, and bob uses the newest version.',
      },
      {
        text: 'An error: the replicas differ.',
        reason: 'The responses need not be equal. Their versions show which one is newer.',
      },
    ],
    lastShown: { kind: 'return', node: 'alice' },
    deciding: { kind: 'return', node: 'bob' },
    fact: 'pasta',
  },
};
