faultline: 1
extend: uncertainty-restart.scenario.yaml
title: "Uncertainty restart: a later write delays a read"
about: All clocks are exact, and alice writes after bob’s read has begun. tokyo can’t know that the clocks are exact, so the read restarts unnecessarily.
topics: [uncertainty interval, CockroachDB]
covers: [T8]
clocks: {}
workload:
  - { at: 100ms, client: bob, op: read, args: { keys: 'likes, post' } }
  - { at: 103ms, client: alice, op: write, args: { key: post, value: moved to Rome } }
expect:
  - holds: no-stale-read
  - event: { kind: send, type: Uncertain, count: 1 }
verdict:
  at: { kind: deliver, type: Uncertain }
  text: alice’s later write is in the uncertainty interval, so bob’s read restarts unnecessarily.
  remedy: false
notes:
  - at: { kind: send, type: Uncertain }
    see: ch7/distributed-sql#uncertainty-interval
    text: The write came after the read began, but it is in the uncertainty interval. The restart adds one round trip.
