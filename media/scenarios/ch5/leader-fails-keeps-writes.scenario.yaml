faultline: 1
title: "Failover without rewind: the logs diverge"
about: The leader acknowledges the write “honey” and crashes before it replicates the write. It rejoins without truncating its log, so entry 1 differs on the two databases.
topics: [failover, log rewind]
model: failover
covers: [R4]
params: { rejoin: keep }
seed: 1
nodes: { client: [alice], database: [db-1, db-2], monitor: [monitor], power: [], operator: [] }
workload:
  - { at: 5s, client: alice, op: put, args: { key: cart, value: honey } }
  - { at: 9s, client: alice, op: put, args: { key: cart, value: bread } }
faults:
  - crash: { node: db-1, after: { kind: return, node: alice }, restart: 7s }
until: 15s
expect:
  - violated: logs-agree
  - violated: acknowledged-survives
verdict:
  at: { kind: violation, name: logs-agree }
  text: db-1 rejoins without truncating its log, so entry 1 differs on the two databases.
  remedy: false
notes:
  - at: { kind: crash }
    see: ch5/failover#leader-failure
    text: “honey” is acknowledged, but only db-1 has it. db-1 would have sent it to db-2 40 ms later.
  - at: { kind: timer, name: silence }
    see: ch5/failover#leader-failure
    text: The leader has not responded to heartbeats for 3 seconds. The monitor declares it dead and starts the failover.
  - at: { kind: deliver, type: Write, from: alice, to: db-2 }
    see: ch5/failover#log-divergence-and-rewind
    text: The new leader db-2 never received “honey”, so it stores “bread” as entry 1.
  - at: { kind: restart }
    see: ch5/failover#log-divergence-and-rewind
    text: db-1 restarts with “honey” in its log. It acts as the leader until the monitor tells it about epoch 2.
  - at: { kind: deliver, type: Follow, from: monitor, to: db-1 }
    see: ch5/failover#log-divergence-and-rewind
    text: db-1 becomes a follower without truncating its log, so it keeps “honey” as entry 1.
