faultline: 1
title: "Chain replication: the tail acknowledges a write"
about: A write goes to the head, and each server forwards it to the next. The tail acknowledges the write and serves the read.
topics: [chain replication]
model: chain-replication
covers: [R11]
seed: 1
nodes: { client: [alice], server: [head, middle, tail], master: [master] }
network: { latency: 1ms, ordered: true }
workload:
  - { at: 0ms, client: alice, op: write, args: { value: tea } }
  - { at: 200ms, client: alice, op: read }
until: 300ms
expect:
  - linearizable: register
  - holds: history-is-prefix
verdict:
  at: { kind: return, name: read, status: ok }
  text: The tail acknowledges a write only after all servers have it, so a read at the tail sees every acknowledged write.
notes:
  - at: { kind: return, name: write }
    see: ch5/chain-replication#head-and-tail
    text: The tail acknowledges the write after 94 ms. All three servers have applied it, one after another.
  - at: { kind: return, name: read }
    see: ch5/chain-replication#head-and-tail
    text: The read takes 7 ms, because it goes only to the tail.
