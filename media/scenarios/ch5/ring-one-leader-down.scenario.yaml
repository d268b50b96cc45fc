faultline: 1
title: "Circular topology: one crash stops replication"
about: Each leader forwards writes to the next leader in a ring. The south is down, so alice’s write in the east does not reach the west.
topics: [circular topology, replication topology, multi-leader replication]
model: multi-leader
covers: [R12]
params: { topology: ring }
seed: 1
nodes: { client: [alice], leader: [east, south, west] }
workload:
  - { at: 100ms, client: alice, op: put, args: { key: party, value: on Friday } }
faults:
  - crash: { node: south, at: 50ms }
until: 1s
expect:
  - violated: leaders-converge
verdict:
  text: The only path to the west is through the crashed south, so the west never gets the write.
notes:
  - at: { kind: deliver, type: Put, from: alice, to: east }
    see: ch5/several-leaders#replication-topologies
    text: The east applies the write and forwards it only to the next leader in the ring, the south.
  - at: { kind: lose, type: Update }
    see: ch5/several-leaders#replication-topologies
    text: The update is lost because the south is down. In this ring, the only path to the west is through the south.
