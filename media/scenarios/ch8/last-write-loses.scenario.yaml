# The clock of node-1 is 20 ms ahead. bob increments alice's value at node-2, but his write gets a lower timestamp.
faultline: 1
title: "Last write wins: clock skew discards the later write"
about: Replicas keep the write with the highest timestamp, and the clock of node-1 is 20 ms ahead. bob’s later write is acknowledged, but both replicas discard it.
topics: [last write wins, clock skew, timestamps for ordering events]
model: last-write-wins
covers: [U10]
params: { order: wall-clock }
seed: 1
nodes: { client: [alice, bob], replica: [node-1, node-2] }
network:
  latency: 2ms
clocks:
  node-1: { offset: 20ms }
workload:
  - { at: 0ms, client: alice, op: add, args: { amount: 1 } }
  - { at: 10ms, client: bob, op: add, args: { amount: 1 } }
until: 100ms
expect:
  - violated: later-write-survives
  - holds: converged
  - event: { kind: return, status: ok, count: 2 }
verdict:
  text: The clock of node-1 is ahead, so bob’s later write has the lower timestamp and is discarded.
  result: the later write is lost
  highlight:
    phrase: The clock of node-1 is ahead
    values: [{ at: { kind: clock, node: node-1 }, text: clock }, { at: { kind: clock, node: node-2 }, text: clock }]
controls:
  - { label: Clock of node-1 is ahead by, set: clocks.node-1.offset, from: 0ms, to: 50ms, step: 1ms }
  - { label: Version vectors, set: params.order, from: wall-clock, to: version-vector }
labels:
  - { event: invoke, where: { f: add }, say: "adds {value.amount}" }
notes:
  - at: { kind: clock, node: node-1 }
    see: ch8/ordering-events#last-write-wins
    text: Clocks differ between nodes, which is called *clock skew*. The clock of node-1 is 20 ms ahead, so alice’s write gets the timestamp 22 ms.
    highlight:
      phrase: the timestamp 22 ms
      values: [{ at: { kind: clock, node: node-1 }, text: 22 ms }]
  - at: { kind: deliver, type: Replicate, node: node-2 }
    see: ch8/ordering-events#last-write-wins
    text: node-2 stores alice’s value 1, with the timestamp that node-1 gave it. Only a write with a higher timestamp can replace this value. That rule is called *last write wins*.
    highlight:
      phrase: node-2 stores alice’s value 1
      events: [{ kind: deliver, type: Replicate, node: node-2 }]
      values: [{ at: { kind: deliver, type: Replicate, node: node-2 } }]
  - at: { kind: violation }
    see: ch8/ordering-events#last-write-wins
    text: The clock of node-2 is correct, so bob’s value 2 gets the timestamp 12 ms. That is lower than 22 ms, the timestamp of the stored value. So node-2 discards “2”, but still responds “ok”.
    highlight:
      phrase: lower than 22 ms
      values:
        - { at: { kind: deliver, type: Replicate, node: node-2 } }
        - { at: { kind: clock, node: node-2 }, text: 12 ms }
