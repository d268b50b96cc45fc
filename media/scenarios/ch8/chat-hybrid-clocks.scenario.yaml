# The same posts and clocks as in chat-naive-hybrid-clocks. A counter orders the events that share a physical time.
faultline: 1
title: "Hybrid logical clock: causal order, close to true time"
about: Each timestamp is a physical time and a counter. The posts are in causal order, and the timestamps stay within the error of the clocks.
topics: [hybrid logical clock, logical clock, happens-before]
model: logical-clocks
covers: [U11]
params: { clock: hybrid, tick: 10ms, bound: 20ms }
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
  - holds: near-true-time
verdict:
  at: { kind: return, nth: 6 }
  text: A node advances its clock to every timestamp that it receives, so each reply is ordered after its cause.
  result: each reply follows its cause
notes:
  - at: { kind: return, nth: 3 }
    see: ch8/logical-clocks#hybrid-logical-clocks
    text: carol’s clock is behind. She keeps the highest time that she has received, 20 ms, and increments the counter.
  - at: { kind: return, nth: 6 }
    see: ch8/logical-clocks#hybrid-logical-clocks
    text: carol’s own clock has passed 20 ms. Her timestamp uses her clock again, and the counter returns to 0.
