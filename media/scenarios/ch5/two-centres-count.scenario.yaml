faultline: 1
title: "Write conflict on a counter: two likes count as one"
about: Two leaders concurrently increment the number of likes from 0 to 1. Last write wins keeps one of the two values, so one increment is lost.
topics: [write conflict, multi-leader replication, last write wins]
model: multi-leader
covers: [R12]
params: { merge: last-write }
seed: 1
nodes: { client: [alice, bob], leader: [east, west] }
network:
  latency: 5ms
  links:
    - { between: [east, west], latency: 75ms }
workload:
  - { at: 0ms, client: alice, op: increment, args: { key: likes } }
  - { at: 20ms, client: bob, op: increment, args: { key: likes } }
  - { at: 200ms, client: alice, op: get, args: { key: likes } }
until: 500ms
expect:
  - violated: no-write-vanishes
  - violated: every-write-counts
  - event: { kind: return, name: get, result: 1, count: 1 }
verdict:
  at: { kind: violation, name: every-write-counts }
  text: Each leader writes the value 1 and only one write is kept, so two likes count as one.
  remedy: false
  highlight:
    phrase: only one write is kept
    events: [{ kind: deliver, from: east, to: west }, { kind: deliver, from: west, to: east }]
notes:
  - at: { kind: deliver, type: Increment, from: alice, to: east }
    see: ch5/several-leaders#crdts
    text: The east increments its counter from 0 to 1, and replicates the new value instead of the increment.
  - at: { kind: deliver, type: Increment, from: bob, to: west }
    see: ch5/several-leaders#crdts
    text: The leader west has not received that write, so it also increments from 0 to 1.
  - at: { kind: return, name: get }
    see: ch5/several-leaders#crdts
    text: Two increments were acknowledged, but the counter is 1. Each leader wrote the value 1, and one write replaced the other.
