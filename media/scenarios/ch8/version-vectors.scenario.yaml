# The same clocks as in last-write-loses, but versions decide. The last two writes are concurrent, so both are kept.
faultline: 1
title: "Version vectors: concurrent writes become siblings"
about: Each write carries a version vector, so clock skew has no effect. A later write replaces an earlier one, and two concurrent writes are both kept.
topics: [version vector, concurrent writes]
model: last-write-wins
covers: [U10]
params: { order: version-vector }
seed: 1
nodes: { client: [alice, bob], replica: [node-1, node-2, node-3] }
network:
  latency: 2ms
clocks:
  node-1: { offset: 20ms }
workload:
  - { at: 0ms, client: alice, op: add, args: { amount: 1 } }
  - { at: 10ms, client: bob, op: add, args: { amount: 1 } }
  - { at: 30ms, client: alice, op: add, args: { amount: 1 } }
  - { at: 30ms, client: bob, op: add, args: { amount: 5 } }
until: 100ms
expect:
  - holds: later-write-survives
  - holds: converged
verdict:
  at: { kind: deliver, type: Replicate, node: node-3, nth: 4 }
  text: Version vectors detect concurrent writes without clocks, so both writes are kept.
notes:
  - at: { kind: send, type: Replicate, from: node-2, nth: 1 }
    see: ch8/ordering-events#version-vectors
    text: This version includes one write from node-1 and one from node-2, so it replaces alice’s write.
  - at: { kind: deliver, type: Replicate, node: node-3, nth: 4 }
    see: ch8/ordering-events#version-vectors
    text: Neither of the last two writes includes the other, so node-3 keeps both values as siblings.
