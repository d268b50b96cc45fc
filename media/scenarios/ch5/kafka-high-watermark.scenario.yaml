faultline: 1
title: "High watermark: consumers read only committed records"
about: The consumer polls twice. The first poll returns nothing, because the follower has not stored the record yet.
topics: [high watermark, Kafka]
model: kafka
covers: [R16]
params: { acks: all }
seed: 1
nodes: { producer: [shop], consumer: [kitchen], broker: [broker-1, broker-2], controller: [controller] }
network:
  links:
    - { from: broker-1, to: broker-2, latency: 60ms }
workload:
  - { at: 1s, client: shop, op: enqueue, args: { value: tea } }
  - { at: 1020ms, client: kitchen, op: dequeue }
  - { at: 1150ms, client: kitchen, op: dequeue }
until: 1200ms
expect:
  - event: { kind: return, node: kitchen, result: null, count: 1 }
  - event: { kind: return, node: kitchen, result: tea, count: 1 }
  - holds: consumer-sees-committed
  - holds: committed-survives
verdict:
  at: { kind: return, node: kitchen, result: tea }
  text: The consumer reads only up to the high watermark, so it gets the record only after the commit.
  result: the kitchen reads “tea”
notes:
  - at: { kind: return, node: kitchen, nth: 1 }
    see: ch5/kafka#acks-and-the-high-watermark
    text: The leader has stored the record but doesn’t return it. It is not committed, so a leader crash could still lose it.
  - at: { kind: decide }
    see: ch5/kafka#acks-and-the-high-watermark
    text: broker-2 has requested offset 1, so it has stored the record. The high watermark advances, and consumers can read “tea”.
