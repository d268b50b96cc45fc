faultline: 1
title: "Automatic failover: a pause causes a needless failover"
about: The leader is paused for 4 seconds, and the monitor’s timeout is 3 seconds. The monitor promotes db-2, and an acknowledged write is lost.
topics: [automatic failover, failover]
model: failover
covers: [R6]
params: { recovery: automatic }
seed: 1
nodes: { client: [alice], database: [db-1, db-2], monitor: [monitor], power: [], operator: [operator] }
workload:
  - { at: 5s, client: alice, op: put, args: { key: cart, value: tea } }
faults:
  - pause: { node: db-1, at: 5030ms, for: 4s }
until: 12s
expect:
  - violated: one-leader
  - violated: acknowledged-survives
verdict:
  at: { kind: violation, name: acknowledged-survives }
  text: The pause outlasts the timeout, so a needless failover loses an acknowledged write.
  remedy: false
notes:
  - at: { kind: pause }
    see: ch5/failover#automatic-and-manual-failover
    text: db-1 is paused, for example by garbage collection. It has acknowledged “tea” but has not replicated it yet.
  - at: { kind: timer, name: silence }
    see: ch5/failover#automatic-and-manual-failover
    text: The monitor’s timeout expires one second before db-1 resumes. The monitor starts a failover.
  - at: { kind: resume }
    see: ch5/failover#automatic-and-manual-failover
    text: db-1 resumes and still acts as the leader. It replicates “tea”, but db-2 rejects the entry because its epoch is stale.
