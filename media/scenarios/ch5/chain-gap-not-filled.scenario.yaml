faultline: 1
extend: chain-update.scenario.yaml
title: "Middle server failure: a missing update blocks the chain"
about: The middle server crashes with an update, and the head doesn’t resend it. The tail applies updates only in sequence, so all later writes are blocked.
topics: [middle server failure, chain replication]
covers: [R11]
params: { resend: false, timeout: 5s }
workload:
  - { at: 0ms, client: alice, op: write, args: { value: tea } }
  - { at: 700ms, client: alice, op: write, args: { value: cake } }
faults:
  - crash: { node: middle, at: 60ms }
until: 1s
expect:
  - event: { kind: return, name: write, count: 0 }
verdict:
  at: { kind: deliver, type: Forward, to: tail }
  text: The head doesn’t resend the lost update, so the tail can’t apply any later write.
  remedy: false
notes:
  - at: { kind: deliver, type: Forward, to: tail }
    see: ch5/chain-replication#failover-in-a-chain
    text: The tail receives update 2, but update 1 is missing. It can’t apply update 2, so neither write is acknowledged.
