faultline: 1
extend: chain-update.scenario.yaml
title: "Chain replication: two of three servers crash, no data loss"
about: The tail crashes, and then the head crashes. The remaining server has every acknowledged write and continues alone.
topics: [chain replication, head failure, tail failure]
covers: [R11]
workload:
  - { at: 0ms, client: alice, op: write, args: { value: tea } }
  - { at: 1.5s, client: alice, op: read }
faults:
  - crash: { node: tail, at: 200ms }
  - crash: { node: head, at: 300ms }
until: 2s
expect:
  - linearizable: register
  - holds: acknowledged-survives
  - event: { kind: return, name: read, result: tea }
verdict:
  at: { kind: return, name: read, result: tea }
  text: Every server of the chain stores each acknowledged write, so the write survives two crashes.
notes:
  - at: { kind: state, node: middle, role: alone }
    see: ch5/chain-replication#failover-in-a-chain
    text: The middle server is now both head and tail. A majority quorum of three servers would tolerate only one crash.
