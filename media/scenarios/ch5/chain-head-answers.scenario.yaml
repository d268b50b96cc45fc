faultline: 1
extend: chain-update.scenario.yaml
title: "Head failure: an early acknowledgement loses a write"
about: In this incorrect variant of chain replication, the head acknowledges a write as soon as it receives it. The head crashes before it forwards the write.
topics: [head failure, chain replication]
covers: [R11]
params: { answers: head, timeout: 800ms }
workload:
  - { at: 0ms, client: alice, op: write, args: { value: tea } }
  - { at: 1.2s, client: alice, op: read }
faults:
  - crash: { node: head, at: 30ms }
until: 1.5s
expect:
  - violated: acknowledged-survives
  - notLinearizable: register
verdict:
  text: The head acknowledges the write before it forwards the write, so its crash loses the write.
notes:
  - at: { kind: return, name: write }
    see: ch5/chain-replication#failover-in-a-chain
    text: The head acknowledges the write after 2 ms. No other server has the write yet.
  - at: { kind: return, name: read }
    see: ch5/chain-replication#failover-in-a-chain
    text: The read returns no value. The acknowledged write was lost when the head crashed.
