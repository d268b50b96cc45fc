# The clocks tick every 10 ms and are at most 20 ms wrong. Each event advances the timestamp by at least one tick.
faultline: 1
title: "Naive hybrid clock: timestamps run ahead of true time"
about: The timestamp is a single number, and each event advances it by at least one tick of 10 ms. Five posts within 8 ms move it 82 ms ahead of the true time.
topics: [hybrid logical clock, logical clock]
model: logical-clocks
covers: [U11]
params: { clock: naive-hybrid, tick: 10ms, bound: 20ms }
seed: 1
nodes: { person: [alice, bob, carol] }
network:
  latency: 1ms
clocks:
  alice: { offset: 12ms }
  carol: { offset: -8ms }
workload:
  - { at: 10ms, client: alice, op: post, args: { text: one } }
  - { at: 12ms, client: bob, op: post, args: { text: two } }
  - { at: 14ms, client: carol, op: post, args: { text: three } }
  - { at: 16ms, client: bob, op: post, args: { text: four } }
  - { at: 18ms, client: carol, op: post, args: { text: five } }
  - { at: 40ms, client: carol, op: post, args: { text: six } }
until: 60ms
expect:
  - holds: cause-first
  - violated: near-true-time
verdict:
  text: Each event adds a tick of 10 ms, so the timestamps run ahead of the true time.
notes:
  - at: { kind: return, nth: 1 }
    see: ch8/logical-clocks#hybrid-logical-clocks
    text: alice’s clock is 12 ms ahead, so her first timestamp is within the bound of 20 ms.
  - at: { kind: violation }
    see: ch8/logical-clocks#hybrid-logical-clocks
    text: Receiving and posting have each added a tick of 10 ms. This timestamp is 28 ms ahead of the true time.
