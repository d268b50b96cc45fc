faultline: 1
title: "Single controller: no failover after it crashes"
about: The only controller crashes, and writes still succeed. Then the leader crashes, and the next write is blocked because no node can elect a new leader.
topics: [Kafka controller, Kafka]
model: kafka
covers: [R16]
params: { session: 3s, heartbeat: 1s, minInsync: 1 }
seed: 1
nodes: { producer: [shop], consumer: [], broker: [broker-1, broker-2], controller: [controller-1] }
workload:
  - { at: 2100ms, client: shop, op: enqueue, args: { value: tea } }
  - { at: 7500ms, client: shop, op: enqueue, args: { value: bread } }
faults:
  - crash: { node: controller-1, at: 2s }
  - crash: { node: broker-1, at: 6s }
until: 10s
expect:
  - event: { kind: return, status: ok, count: 1 }
  - atEnd: { node: broker-2, state: { role: follower } }
verdict:
  at: { kind: lose, type: Produce }
  text: The only controller is down, so no new leader is elected and the second write is blocked.
  remedy: false
notes:
  - at: { kind: return }
    see: ch5/kafka#the-controller-quorum-kraft
    text: The controller is down, but the write succeeds. Writes don’t go through the controller.
  - at: { kind: crash, node: broker-1 }
    see: ch5/kafka#the-controller-quorum-kraft
    text: The leader crashes. broker-2 has every record, but only a controller can elect it.
