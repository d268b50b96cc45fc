faultline: 1
title: "All-to-all replication: an update overtakes its insert"
about: alice inserts a row in the east, and bob updates it in the south. The link from the east to the west is slow, so the west receives the update before the insert.
topics: [all-to-all topology, replication topology, causal consistency]
model: multi-leader
covers: [R12]
params: { topology: all-to-all, causal: false }
seed: 1
nodes: { client: [alice, bob], leader: [east, south, west] }
network:
  latency: 10ms
  links:
    - { from: east, to: west, latency: 200ms }
workload:
  - { at: 0ms, client: alice, op: put, args: { key: party, value: on Friday } }
  - { at: 50ms, client: bob, op: put, args: { key: party, value: on Saturday } }
until: 500ms
expect:
  - violated: cause-before-effect
  - holds: leaders-converge
verdict:
  text: The link from the east is slow, so the west receives the update before the insert.
notes:
  - at: { kind: deliver, type: Put, from: bob, to: south }
    see: ch5/several-leaders#replication-topologies
    text: The south has received the row, and applies bob’s update. The insert is still on its way to the west.
  - at: { kind: deliver, type: Update, from: south, to: west }
    see: ch5/several-leaders#replication-topologies
    text: The west receives an update for a row that it does not have. A relational database could not apply this update.
