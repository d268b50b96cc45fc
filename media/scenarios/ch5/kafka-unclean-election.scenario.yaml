faultline: 1
title: "Unclean leader election: a committed record is lost"
about: The only in-sync replica acknowledges a record and crashes. The controller elects an out-of-sync replica to keep the partition available.
topics: [unclean leader election, Kafka]
model: kafka
covers: [R16]
params: { unclean: true, minInsync: 1, lagTimeMax: 2s, session: 2500ms, heartbeat: 1s, timeout: 10s }
seed: 1
nodes: { producer: [shop], consumer: [], broker: [broker-1, broker-2], controller: [controller] }
workload:
  - { at: 2s, client: shop, op: enqueue, args: { value: tea } }
faults:
  - partition: { at: 1s, groups: [[broker-1], [broker-2]] }
  - crash: { node: broker-1, after: { kind: return, node: shop } }
until: 10s
expect:
  - event: { kind: return, status: ok, count: 1 }
  - violated: acknowledged-survives
verdict:
  text: The controller elects an out-of-sync replica, so an acknowledged record is lost.
notes:
  - at: { kind: return }
    see: ch5/kafka#unclean-leader-election
    text: The ISR contains only broker-1, so `acks=all` has waited for one broker.
  - at: { kind: violation }
    see: ch5/kafka#unclean-leader-election
    text: broker-2 is elected although it is out of sync. The partition is available again, but “tea” is lost.
