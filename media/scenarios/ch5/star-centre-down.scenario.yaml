faultline: 1
title: "Star topology: a hub crash stops all replication"
about: All leaders replicate through one hub, the node `centre`. The hub is down, so bob’s write in the east does not reach the west.
topics: [star topology, replication topology, multi-leader replication]
model: multi-leader
covers: [R12]
params: { topology: star }
seed: 1
nodes: { client: [alice, bob], leader: [centre, east, west] }
workload:
  - { at: 100ms, client: bob, op: put, args: { key: party, value: on Friday } }
faults:
  - crash: { node: centre, at: 50ms }
until: 1s
expect:
  - violated: leaders-converge
verdict:
  text: All replication passes through the crashed hub, so the west never gets the write.
notes:
  - at: { kind: deliver, type: Put, from: bob, to: east }
    see: ch5/several-leaders#replication-topologies
    text: The east applies the write and sends it only to the hub.
  - at: { kind: lose, type: Update }
    see: ch5/several-leaders#replication-topologies
    text: The update is lost because the hub is down. The east and the west are both running, but they can’t replicate to each other.
