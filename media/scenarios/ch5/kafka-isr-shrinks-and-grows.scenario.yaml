faultline: 1
title: "ISR: a write waits until a lagging follower is removed"
about: A network partition separates broker-3 from the leader. The write is blocked until broker-3 leaves the in-sync replicas (ISR).
topics: [in-sync replicas, Kafka]
model: kafka
covers: [R16]
params: { lagTimeMax: 3s, timeout: 10s }
seed: 1
nodes: { producer: [shop], consumer: [], broker: [broker-1, broker-2, broker-3], controller: [controller] }
workload:
  - { at: 3s, client: shop, op: enqueue, args: { value: tea } }
faults:
  - partition: { at: 2.8s, groups: [[broker-1], [broker-3]] }
until: 11s
expect:
  - event: { kind: deliver, type: AlterPartition, count: 1 }
  - event: { kind: return, status: ok, count: 1 }
  - holds: committed-survives
verdict:
  at: { kind: decide }
  text: The lagging follower is removed from the ISR, so the write commits without it.
  result: broker-1 commits “tea”
notes:
  - at: { kind: deliver, type: Produce }
    see: ch5/kafka#in-sync-replicas
    text: broker-3 is unreachable but still in the ISR. The leader can’t commit the record without it, so the producer waits.
  - at: { kind: deliver, type: AlterPartition, nth: 1 }
    see: ch5/kafka#in-sync-replicas
    text: broker-3 has not caught up for more than 3 seconds. The leader asks the controller to remove it from the ISR.
