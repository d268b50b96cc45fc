faultline: 1
title: "Log truncation: a follower deletes a committed record"
about: After a leader change, a follower truncates its log to its own high watermark, which is stale. Then it becomes the leader.
topics: [log truncation, Kafka, high watermark]
model: kafka
covers: [R16]
params: { truncateBy: high-watermark, eligible: false, session: 3s, heartbeat: 1s }
seed: 1
nodes: { producer: [shop], consumer: [], broker: [broker-1, broker-2, broker-3], controller: [controller] }
workload:
  - { at: 1200ms, client: shop, op: enqueue, args: { value: tea } }
faults:
  - crash: { node: broker-1, at: 1300ms }
  - crash: { node: broker-2, at: 4025ms }
until: 7100ms
expect:
  - event: { kind: return, status: ok, count: 1 }
  - violated: acknowledged-survives
verdict:
  text: broker-3 truncates its log to a stale high watermark, so a committed record is lost.
notes:
  - at: { kind: return }
    see: ch5/kafka#log-truncation-and-leader-epochs
    text: All three brokers have stored the record, but only the leader knows that it is committed.
  - at: { kind: crash, node: broker-2 }
    see: ch5/kafka#log-truncation-and-leader-epochs
    text: The high watermark of broker-3 was still 0, so it has truncated “tea”. The new leader crashes before broker-3 can fetch the record again.
