faultline: 1
title: "Log divergence: two brokers differ at the same offset"
about: Both brokers crash, and the last in-sync replica loses its record. That broker restarts first, is elected again, and accepts a new record.
topics: [log divergence, Kafka]
model: kafka
covers: [R16]
params: { truncateBy: high-watermark, eligible: false, session: 3s, heartbeat: 1s, timeout: 2s, minInsync: 1 }
seed: 1
nodes: { producer: [shop], consumer: [], broker: [broker-1, broker-2], controller: [controller] }
workload:
  - { at: 1s, client: shop, op: enqueue, args: { value: tea } }
  - { at: 5s, client: shop, op: enqueue, args: { value: bread } }
faults:
  - disk: { node: broker-1, at: 0ms, loseUnsynced: true }
  - crash: { node: broker-2, at: 1700ms, restart: 6s }
  - crash: { node: broker-1, at: 2500ms, restart: 4500ms }
until: 6045ms
expect:
  - violated: same-offset-same-record
verdict:
  text: Both logs have the same length, so broker-2 doesn’t detect that they differ at offset 0.
notes:
  - at: { kind: restart, node: broker-1 }
    see: ch5/kafka#log-truncation-and-leader-epochs
    text: broker-1 lost power before “tea” reached its disk. It restarts with an empty log, and is the only in-sync replica.
  - at: { kind: restart, node: broker-2 }
    see: ch5/kafka#log-truncation-and-leader-epochs
    text: Offset 0 is “bread” on the leader and “tea” on broker-2. Both logs have the same length, so broker-2 doesn’t detect the difference.
