faultline: 1
title: "Manual failover on a crash: a write waits 70 s"
about: The leader crashes, and the monitor only alerts an operator. The operator starts the failover a minute later, and writes are unavailable until then.
topics: [manual failover, failover]
model: failover
covers: [R6]
params: { recovery: manual, timeout: 10s }
seed: 1
nodes: { client: [alice], database: [db-1, db-2], monitor: [monitor], power: [], operator: [operator] }
workload:
  - { at: 6s, client: alice, op: put, args: { key: cart, value: tea } }
  - { at: 68s, client: operator, op: promote }
faults:
  - crash: { node: db-1, at: 5s }
until: 90s
# Without fencing, a failover leaves two leaders if the old leader is only unreachable, or restarts.
explore: { only: [duplicate] }
expect:
  - event: { kind: return, node: alice, status: ok, count: 1 }
  - holds: one-leader
verdict:
  at: { kind: return, node: alice }
  text: The failover waits for the operator, so the write waits too.
  remedy: false
notes:
  - at: { kind: deliver, type: Alarm }
    see: ch5/failover#automatic-and-manual-failover
    text: The monitor alerts the operator. There is no leader until the operator starts the failover.
  - at: { kind: return, node: alice }
    see: ch5/failover#automatic-and-manual-failover
    text: The write succeeds after 70 seconds. Most of that time was spent waiting for the operator.
