# The same posts as in chat-wall-clocks. Each timestamp has one counter per node.
faultline: 1
title: "Vector clocks: concurrent posts are detected"
about: Each post carries a vector with one counter per node. The reply follows the question, and the two concurrent posts are marked as concurrent.
topics: [vector clock, logical clock, happens-before]
model: logical-clocks
covers: [U11]
params: { clock: vector }
seed: 1
nodes: { person: [alice, bob, carol] }
network:
  latency: 5ms
clocks:
  alice: { offset: 30ms }
workload:
  - { at: 10ms, client: alice, op: post, args: { text: lunch? } }
  - { at: 20ms, client: bob, op: post, args: { text: "yes!" } }
  - { at: 50ms, client: alice, op: post, args: { text: pizza } }
  - { at: 52ms, client: carol, op: post, args: { text: sushi } }
until: 100ms
expect:
  - holds: cause-first
  - holds: order-means-cause
verdict:
  at: { kind: state, node: bob, nth: 5 }
  text: Neither vector includes the other, so the two posts are recognized as concurrent.
notes:
  - at: { kind: send, node: bob, nth: 1 }
    see: ch8/logical-clocks#vector-clocks
    text: bob has received the question, so his vector includes alice’s entry. His reply is ordered after her question.
  - at: { kind: send, node: carol, nth: 1 }
    see: ch8/logical-clocks#vector-clocks
    text: carol has not received “pizza”. Compared with it, her vector has a lower entry for alice and a higher entry for carol.
  - at: { kind: state, node: bob, nth: 5 }
    see: ch8/logical-clocks#vector-clocks
    text: Each vector is greater in one entry, so bob marks “pizza” and “sushi” as concurrent.
