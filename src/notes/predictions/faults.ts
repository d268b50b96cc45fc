/** The predictions on the path of chapter 8, by scenario id. */
import type { Predictions } from './prediction';

export const FAULTS: Predictions = {
  'reply-lost': {
    title: 'Lost reply: alice retries a payment',
    setup:
      'The shop charges alice, but its reply is lost. She retries after a timeout, and the shop doesn’t use idempotency keys.',
    ask: 'The retry has reached the shop, with the same order number. What happens next?',
    choices: [
      {
        text: 'The shop only repeats its reply.',
        reason: 'The shop doesn’t check the ledger. An identifier helps only if the server looks it up.',
      },
      {
        text: 'The shop charges alice 2 times in total.',
        right: true,
        reason: 'To the shop, the retry looks like any new request.',
      },
      {
        text: 'The shop rejects the retry as a duplicate.',
        reason: 'The shop doesn’t compare a request with earlier requests, so it detects no duplicate.',
      },
    ],
    lastShown: { kind: 'deliver', type: 'Charge', nth: 2 },
    deciding: { kind: 'violation', name: 'charged-at-most-once' },
    fact: '2 times',
  },
  'reply-lost-with-key': {
    title: 'Idempotency key: alice retries a payment',
    setup:
      'The shop charges alice and stores her idempotency key, but its reply is lost. She retries with the same key.',
    ask: 'What does the shop do with the retry?',
    choices: [
      {
        text: 'It charges alice a second time.',
        reason: 'The shop doesn’t know that the reply was lost, and the key shows that it has charged.',
      },
      { text: 'It drops the retry and sends nothing.', reason: 'alice would then never learn the outcome.' },
      {
        text: 'It only repeats its reply.',
        right: true,
        reason:
          'The shop stored the key with the charge, so it recognizes the retry. alice is charged once, and learns the outcome.',
      },
    ],
    lastShown: { kind: 'send', type: 'Charge', nth: 2 },
    deciding: { kind: 'send', type: 'Reply', nth: 2 },
    fact: 'repl',
  },
  'cannot-tell-apart': {
    title: 'Lost request: alice waits for a reply',
    setup: 'alice asks the shop to charge her, but the network loses the request.',
    ask: 'What does alice observe next?',
    choices: [
      {
        text: 'An error that reports the lost request.',
        reason: 'The network drops the request without notifying its sender.',
      },
      { text: 'A rejection from the shop.', reason: 'The shop has received nothing, so it sends nothing.' },
      {
        text: 'Only a timeout.',
        right: true,
        reason: 'A crashed shop or a lost reply causes the same timeout, so alice can’t tell whether she was charged.',
      },
    ],
    lastShown: { kind: 'lose', type: 'Charge' },
    deciding: { kind: 'timer', name: 'timeout' },
    fact: 'time',
  },
  'timeout-short': {
    title: 'Short timeout: a slow node misses a heartbeat',
    setup:
      'The dispatcher suspects a node after 1.5 seconds without a heartbeat. node-1 is only slow, but its e-mail job is reassigned to node-2.',
    ask: 'How many times does ann receive the e-mail?',
    choices: [
      {
        text: 'Once.',
        reason:
          'node-1 doesn’t know that it is suspected, and sends the e-mail directly to ann. The dispatcher can’t prevent that.',
      },
      {
        text: 'Twice.',
        right: true,
        reason: 'A timeout can’t distinguish a slow node from a crashed node, and it doesn’t stop the slow node.',
      },
      { text: 'Never.', reason: 'A suspicion cancels nothing. node-1 continues the job, and node-2 has it too.' },
    ],
    lastShown: { kind: 'deliver', type: 'Job', node: 'node-2' },
    deciding: { kind: 'violation', name: 'sent-once' },
    fact: 'twice',
  },
  'adaptive-timeouts': {
    title: 'Adaptive timeouts: a server becomes slow',
    setup:
      'A fixed timeout of 150 ms, TCP’s timer and the φ accrual detector evaluate the same pings. The minimum of TCP’s timer is lowered to 10 ms. The round-trip time rises from 40 ms to 180 ms.',
    ask: 'The server is slow, but running. Which detector suspects it first?',
    choices: [
      {
        text: 'The fixed timeout.',
        reason: 'It expires 50 ms later. It doesn’t adapt, so it then expires at every ping.',
      },
      {
        text: 'TCP’s timer.',
        right: true,
        reason:
          'It had adapted to the fast responses, and expires after 100 ms. It then adapts again, so this is its only mistake.',
      },
      { text: 'The φ accrual detector.', reason: 'A delay of 140 ms raises φ only to 1.09, and its threshold is 8.' },
    ],
    lastShown: { kind: 'note', node: 'server' },
    deciding: { kind: 'violation', name: 'tcp-accurate' },
    fact: 'TCP’s timer',
  },
  'clock-step': {
    title: 'Time-of-day clock: an NTP step during a lookup',
    setup:
      'alice measures each lookup with her time-of-day clock. During the second lookup, which takes 80 ms, NTP steps that clock back by 150 ms.',
    ask: 'Which duration does alice measure?',
    choices: [
      {
        text: '80 ms.',
        reason: 'A constant offset cancels out, but here the offset changes between the two readings.',
      },
      { text: '230 ms.', reason: 'That would be the result of a step forward.' },
      { text: '−70 ms.', right: true, reason: 'She reads 350 ms before the lookup and 280 ms after it.' },
    ],
    lastShown: { kind: 'clock-set' },
    deciding: { kind: 'return', nth: 2 },
    fact: '−70 ms',
  },
  'clock-step-monotonic': {
    title: 'Monotonic clock: an NTP step during a lookup',
    setup:
      'alice measures each lookup with her monotonic clock. During the second lookup, which takes 80 ms, NTP steps her time-of-day clock back by 150 ms.',
    ask: 'Which duration does alice measure?',
    choices: [
      { text: 'She measures 80 ms.', right: true, reason: 'A step changes only the time-of-day clock.' },
      {
        text: 'She measures 40 ms.',
        reason: 'The monotonic clock doesn’t stop to let the other clock catch up. It is independent of the step.',
      },
      { text: 'She measures −70 ms.', reason: 'A monotonic clock never goes back.' },
    ],
    lastShown: { kind: 'clock-set' },
    deciding: { kind: 'return', nth: 2 },
    fact: 'measures 80 ms',
  },
  'last-write-loses': {
    title: 'Last write wins: one clock is 20 ms ahead',
    setup:
      'Replicas keep the write with the highest timestamp, and the clock of node-1 is 20 ms ahead. alice sets a counter to 1 on node-1, and then bob adds 1 on node-2.',
    ask: 'node-2 has alice’s value, with the timestamp 22 ms. Its own clock shows 12 ms. What does it do with bob’s write?',
    choices: [
      {
        text: 'It stores the write and acknowledges it.',
        reason: 'Last write wins compares only timestamps. It doesn’t track dependencies.',
      },
      {
        text: 'It rejects the write and returns an error.',
        reason: 'A lower timestamp is a normal case for last write wins, not an error.',
      },
      {
        text: 'It discards the write and acknowledges it.',
        right: true,
        reason: '12 ms is less than 22 ms, so the later write loses on every replica.',
      },
    ],
    lastShown: { kind: 'clock', node: 'node-2' },
    deciding: { kind: 'violation', name: 'later-write-survives' },
    fact: 'discards',
  },
  'lease-pause': {
    title: 'Process pause: the lease holder resumes',
    setup:
      'node-1 checks its 10-second lease, and is paused for 16 seconds before it sends its write. Meanwhile node-2 gets the lease and writes “b”.',
    ask: 'node-1 resumes. What happens to its write of “a”?',
    choices: [
      {
        text: 'node-1 cancels the write.',
        reason: 'node-1 has already checked the lease, and doesn’t notice that time has passed.',
      },
      {
        text: 'node-1 writes it over “b”.',
        right: true,
        reason: 'node-1 continues with its next instruction, and no node checks the lease again.',
      },
      {
        text: 'The storage rejects the write.',
        reason: 'The storage knows nothing about leases, so it accepts every write.',
      },
    ],
    lastShown: { kind: 'resume' },
    deciding: { kind: 'violation', name: 'no-old-writer' },
    fact: 'node-1 writes',
  },
  'lease-pause-fenced': {
    title: 'Fencing token: the lease holder resumes',
    setup:
      'node-1 gets a lease with token 1, and is paused for 16 seconds. Meanwhile node-2 gets token 2 and writes “b”. The storage checks fencing tokens.',
    ask: 'node-1 has resumed and sent its write. What does the storage do?',
    choices: [
      {
        text: 'It accepts the write and replaces “b”.',
        reason: 'A token is valid only until the storage sees a higher one.',
      },
      {
        text: 'It asks the lock service about the lease.',
        reason: 'That response could be stale before the write is applied. A token needs no such request.',
      },
      {
        text: 'It rejects the write and keeps “b”.',
        right: true,
        reason:
          'The storage has seen token 2, which is higher. It needs no clock, and node-1 need not detect its pause.',
      },
    ],
    lastShown: { kind: 'send', type: 'Write', node: 'node-1' },
    deciding: { kind: 'send', type: 'Rejected' },
    fact: 'reject',
  },
  'raft-election': {
    title: 'Raft leader election: five servers, no leader',
    setup:
      's4 is the candidate, and has its own vote and that of s3. The other three servers have voted for s4 too, but their responses are still in flight.',
    ask: 'When does s4 become the leader?',
    choices: [
      {
        text: 'Now, with 2 of 5 votes.',
        reason: 's4 doesn’t know the other three votes yet. They could all be for another candidate.',
      },
      {
        text: 'When it has 3 of 5 votes.',
        right: true,
        reason: 'Each server votes once per term, so no other candidate can also get a majority.',
      },
      { text: 'When it has 5 of 5 votes.', reason: 'One crashed server would then prevent every election.' },
    ],
    lastShown: { kind: 'send', type: 'RequestVoteReply', nth: 4 },
    deciding: { kind: 'quorum', reached: true },
    fact: '3 of 5',
  },
  'generals-three-lieutenant-lies': {
    title: 'Three Byzantine generals: one is a traitor',
    setup:
      'The loyal general orders “attack”, but the traitor lieutenant-2 relays “retreat”. Messages are not signed, and the default order is “retreat”.',
    ask: 'lieutenant-1 has received both messages. What does it do?',
    choices: [
      {
        text: 'It attacks.',
        reason:
          'It would receive the same two messages if the general were the traitor, so it can’t give the general priority.',
      },
      {
        text: 'It waits for another message.',
        reason: 'No further message will arrive. The lieutenants decide after one round of relayed orders.',
      },
      {
        text: 'It retreats.',
        right: true,
        reason:
          'The values are tied, and the default is “retreat”. With three participants, every rule fails in some case.',
      },
    ],
    lastShown: { kind: 'deliver', type: 'Relay', node: 'lieutenant-1' },
    deciding: { kind: 'decide', node: 'lieutenant-1' },
    fact: 'retreats',
  },
  'generals-four-lieutenant-lies': {
    title: 'Four Byzantine generals: one is a traitor',
    setup:
      'The loyal general orders “attack”. Each of three lieutenants relays the order to the other two, but the traitor lieutenant-3 relays “retreat”. The default order is “retreat”.',
    ask: 'All messages have arrived. What does lieutenant-1 do?',
    choices: [
      {
        text: 'It attacks.',
        right: true,
        reason: 'Two of its three values are “attack”. One traitor can’t change that majority.',
      },
      { text: 'It retreats.', reason: 'The default applies only if no order has a majority.' },
      {
        text: 'It makes no decision.',
        reason: 'It can’t identify the traitor, but it doesn’t need to. A majority of its values is enough.',
      },
    ],
    lastShown: { kind: 'deliver', type: 'Relay', nth: 6 },
    deciding: { kind: 'decide', node: 'lieutenant-1' },
    fact: 'attacks',
  },
};
