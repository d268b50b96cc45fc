faultline: 1
title: "Distributed deadlock: two transfers arrive in opposite order"
about: alice and bob each coordinate their own transfer between the same two partitions. Each partition starts a different transfer first, so neither transfer can finish.
topics: [distributed deadlock, multi-partition transaction, serial execution, deadlock]
model: serial-partitions
covers: [P6]
params: { oneOrder: false, work: 5ms }
seed: 1
nodes: { client: [alice, bob] }
network:
  latency: 10ms
  links:
    - { from: alice, to: partition-2, latency: 30ms }
    - { from: bob, to: partition-1, latency: 30ms }
workload:
  - { at: 0ms, client: alice, op: transfer, args: { from: ben, to: anna, amount: 30 } }
  - { at: 0ms, client: bob, op: transfer, args: { from: anna, to: ben, amount: 20 } }
until: 1s
expect:
  - violated: no-deadlock
verdict:
  text: Each partition starts a different transfer first, so the two transfers deadlock.
notes:
  - at: { kind: deliver, type: Fragment, from: alice, to: partition-1 }
    see: ch6/serial-partitions#deadlocks-and-global-ordering
    text: partition-1 starts alice’s transfer, and partition-2 starts bob’s. No coordinator has ordered the two transfers.
  - at: { kind: violation, name: no-deadlock }
    see: ch6/serial-partitions#deadlocks-and-global-ordering
    text: partition-1 waits for alice’s decision, which needs the vote of partition-2. partition-2 waits for bob’s decision, which needs the vote of partition-1.
