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
        text: 'The shop finds order 1 in its ledger, and only repeats its reply.',
        reason: 'The shop doesn’t check the ledger. An identifier helps only if the server looks it up.',
      },
      {
        text: 'The shop processes it, so alice is charged 2 times.',
        right: true,
        reason: 'To the shop, the retry looks like any new request.',
      },
      {
        text: 'The shop rejects the request as a duplicate.',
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
        text: 'It charges again, because its first reply never arrived.',
        reason: 'The shop doesn’t know that the reply was lost, and the key shows that it has charged.',
      },
      { text: 'It drops the duplicate without a reply.', reason: 'alice would then never learn the outcome.' },
      {
        text: 'It only repeats its reply, because it has already seen the key.',
        right: true,
        reason: 'The shop stored the key with the charge. alice is charged once, and learns the outcome.',
      },
    ],
    lastShown: { kind: 'send', type: 'Charge', nth: 2 },
    deciding: { kind: 'deliver', type: 'Charge', nth: 2 },
    fact: 'already seen',
  },
  'timeout-short': {
    title: 'Short timeout: a slow node misses a heartbeat',
    setup:
      'The dispatcher suspects a node after 1.5 seconds without a heartbeat. node-1 is only slow, but its e-mail job is reassigned to node-2.',
    ask: 'How many times does ann receive the e-mail?',
    choices: [
      { text: 'Once, because node-1 stops when it is suspected.', reason: 'node-1 doesn’t know that it is suspected.' },
      {
        text: 'Twice, because node-1 and node-2 both complete the job.',
        right: true,
        reason: 'A timeout can’t distinguish a slow node from a crashed node, and it doesn’t stop the slow node.',
      },
      {
        text: 'Once, because the dispatcher ignores the result of node-1.',
        reason: 'node-1 sends the e-mail directly to ann, so the dispatcher can’t prevent it.',
      },
    ],
    lastShown: { kind: 'deliver', type: 'Job', node: 'node-2' },
    deciding: { kind: 'violation', name: 'sent-once' },
    fact: 'twice',
  },
  'adaptive-timeouts': {
    title: 'Adaptive timeouts: a server becomes slow',
    setup:
      'Three failure detectors evaluate the same pings: a fixed timeout of 150 ms, TCP’s timer and the φ accrual detector. The round-trip time rises from 40 ms to 180 ms.',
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
      { text: '80 ms', reason: 'A constant offset cancels out, but here the offset changes between the two readings.' },
      { text: '230 ms', reason: 'That would be the result of a step forward.' },
      { text: '−70 ms', right: true, reason: 'She reads 350 ms before the lookup and 280 ms after it.' },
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
        text: 'It stores the write, because it depends on alice’s write.',
        reason: 'Last write wins compares only timestamps. It doesn’t track dependencies.',
      },
      {
        text: 'It rejects the write, and returns an error to bob.',
        reason: 'A lower timestamp is a normal case for last write wins, not an error.',
      },
      {
        text: 'It discards the write because of its timestamp, but acknowledges it.',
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
        text: 'It is not sent, because node-1 sees that its lease has expired.',
        reason: 'node-1 has already checked the lease, and doesn’t notice that time has passed.',
      },
      {
        text: 'node-1 writes it over “b”, because no node checks the lease again.',
        right: true,
        reason: 'node-1 continues with its next instruction. A lease alone can’t stop a former holder.',
      },
      {
        text: 'The storage rejects it, because the lease has expired.',
        reason: 'The storage knows nothing about leases, and doesn’t check tokens here.',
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
        text: 'It accepts the write, because the lock service issued token 1.',
        reason: 'A token is valid only until the storage sees a higher one.',
      },
      {
        text: 'It asks the lock service whether the lease has expired.',
        reason: 'That response could be stale before the write is applied. A token needs no such request.',
      },
      {
        text: 'It rejects the write, because it has seen token 2.',
        right: true,
        reason: 'The storage compares two numbers. It needs no clock, and node-1 need not detect its pause.',
      },
    ],
    lastShown: { kind: 'send', type: 'Write', node: 'node-1' },
    deciding: { kind: 'send', type: 'Rejected' },
    fact: 'has seen token 2',
  },
  'raft-election': {
    title: 'Raft leader election: five servers, no leader',
    setup:
      'Five servers start without a leader. The election timeout of s4 expires first, so s4 votes for itself and requests the other votes.',
    ask: 'All four servers will grant their votes. When does s4 become the leader?',
    choices: [
      {
        text: 'After one response, because it is the only candidate.',
        reason: 's4 can’t know that. Another candidate could still get the other three votes.',
      },
      {
        text: 'After two responses, because it then has 3 of 5 votes.',
        right: true,
        reason: 'Each server votes once per term, so no other candidate can also get a majority.',
      },
      {
        text: 'After all four responses.',
        reason: 'One crashed server would then prevent every election.',
      },
    ],
    lastShown: { kind: 'send', type: 'RequestVote', nth: 4 },
    deciding: { kind: 'quorum', reached: true },
    fact: '3 of 5',
  },
  'generals-three-lieutenant-lies': {
    title: 'Byzantine generals: one traitor among three',
    setup:
      'The loyal general orders “attack”, but the traitor lieutenant-2 relays “retreat”. Messages are not signed, and without a majority the default order applies.',
    ask: 'lieutenant-1 has received both messages. What does it do?',
    choices: [
      {
        text: 'It attacks, because it can tell that lieutenant-2 is the traitor.',
        reason: 'It would receive the same two messages if the general were the traitor.',
      },
      {
        text: 'It attacks, because the general’s message has priority.',
        reason: 'With that rule, a traitorous general could make two loyal lieutenants disagree.',
      },
      {
        text: 'It retreats, because the two messages give it no majority.',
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
    title: 'Byzantine generals: one traitor among four',
    setup:
      'The loyal general orders “attack”. Each of three lieutenants relays the order to the other two, but the traitor lieutenant-3 relays “retreat”.',
    ask: 'All messages have arrived. What does lieutenant-1 do?',
    choices: [
      {
        text: 'It attacks, because 2 of 3 values say so.',
        right: true,
        reason: 'One traitor can’t change the majority, so all loyal lieutenants obey the general.',
      },
      {
        text: 'It retreats, because its values contradict each other.',
        reason: 'The default applies only if no order has a majority.',
      },
      {
        text: 'It attacks, because it has identified the traitor.',
        reason: 'It can’t identify the traitor: the general could have sent “retreat” to lieutenant-3.',
      },
    ],
    lastShown: { kind: 'deliver', type: 'Relay', nth: 6 },
    deciding: { kind: 'quorum', node: 'lieutenant-1' },
    fact: '2 of 3',
  },
};
