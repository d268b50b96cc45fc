faultline: 1
title: "Synchronous standby down: all writes are blocked"
about: Each commit waits for both standbys, and standby-2 is down. The primary is healthy, but it can’t acknowledge any write.
topics: [synchronous replication]
model: log-shipping
covers: [R1]
params: { waitFor: 2 }
seed: 1
nodes: { client: [alice], primary: [primary], standby: [standby-1, standby-2] }
workload:
  - { at: 10ms, client: alice, op: write, args: { value: 2 cups of tea } }
faults:
  - crash: { node: standby-2, at: 0ms }
until: 2s
expect:
  - event: { kind: return, name: write, status: unknown, count: 1 }
  - holds: acknowledged-survives
verdict:
  at: { kind: return, name: write }
  text: The commit waits for both standbys, so one crashed standby blocks the write.
  remedy: false
notes:
  - at: { kind: return, name: write }
    see: ch5/leaders-and-followers#synchronous-and-asynchronous-replication
    text: The request times out. The primary and standby-1 have stored the write, but the commit still waits for standby-2.
