faultline: 1
title: "Log truncation: a follower deletes a committed record"
about: A follower restarts and truncates its log to its own high watermark, which is stale. Then it becomes the leader.
topics: [log truncation, Kafka, high watermark]
model: kafka
covers: [R16]
params: { truncateBy: high-watermark, eligible: false, session: 3s, heartbeat: 1s }
seed: 1
nodes: { producer: [shop], consumer: [], broker: [broker-1, broker-2], controller: [controller] }
workload:
  - { at: 1200ms, client: shop, op: enqueue, args: { value: tea } }
faults:
  - crash: { node: broker-2, at: 1300ms, restart: 1400ms }
  - crash: { node: broker-1, at: 1425ms }
until: 7s
expect:
  - event: { kind: return, status: ok, count: 1 }
  - violated: acknowledged-survives
verdict:
  text: broker-2 truncates its log to a stale high watermark, so a committed record is lost.
notes:
  - at: { kind: return }
    see: ch5/kafka#log-truncation-and-leader-epochs
    text: Both brokers have stored the record, but only the leader knows that it is committed.
  - at: { kind: restart }
    see: ch5/kafka#log-truncation-and-leader-epochs
    text: The high watermark of broker-2 is still 0, so it will truncate “tea”. The leader crashes before broker-2 can fetch it again.
