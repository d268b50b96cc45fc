# alice's clock is 30 ms ahead, so bob's reply gets an earlier timestamp than her question.
faultline: 1
title: "Wall clocks: a reply is ordered before its question"
about: Posts are sorted by wall-clock timestamps, and alice’s clock is 30 ms ahead. Every node displays bob’s reply before her question.
topics: [timestamps for ordering events, time-of-day clock, clock skew, happens-before]
model: logical-clocks
covers: [U11]
params: { clock: wall }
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
  - violated: cause-first
  - violated: order-means-cause
  - holds: near-true-time
verdict:
  text: alice’s clock is 30 ms ahead, so bob’s reply is displayed before her question.
notes:
  - at: { kind: clock, node: alice }
    see: ch8/logical-clocks#wall-clocks-and-causality
    text: alice’s clock is 30 ms ahead, so her question gets the timestamp 40 ms.
  - at: { kind: violation }
    see: ch8/logical-clocks#wall-clocks-and-causality
    text: bob’s clock is accurate, so his reply gets the lower timestamp, 20 ms. It is displayed before the question that caused it.
