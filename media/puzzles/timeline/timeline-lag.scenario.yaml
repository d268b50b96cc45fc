faultline: 1
title: "Monotonic reads: the followers lag in turn"
about: The first post reaches follower-2 late, and the second post reaches both followers late. The users read throughout.
model: ./timeline.puzzle.ts
answer: ./timeline.ts
seed: 2
workload:
  - { at: 0ms, client: alice, op: post, args: { text: first } }
  - { at: 100ms, client: bob, op: read, repeat: { count: 4, every: 100ms } }
  - { at: 600ms, client: bob, op: post, args: { text: second } }
  - { at: 700ms, client: alice, op: read }
  - { at: 800ms, client: bob, op: read }
  - { at: 4s, client: auditor, op: read }
  - { at: 4100ms, client: alice, op: read }
faults:
  - delay: { type: replicate, to: follower-2, by: 1s }
  - delay: { type: replicate, to: follower-1, nth: 2, by: 500ms }
# Added delays end in the first half of the run. The lag of 1 s must then end before the auditor reads.
until: 5800ms
limits: { events: 10000 }
explore: { faults: 1, only: [delay], until: 900ms }
expect:
  - holds: consistent-prefix
  - holds: read-your-writes
  - holds: monotonic-reads
  - holds: makes-progress
