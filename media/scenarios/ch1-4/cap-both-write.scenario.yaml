faultline: 1
title: "CAP, writes on both sides: the later write is lost"
about: During a network partition, bob writes “open” on the right and then alice writes “closed” on the left. Both writes are acknowledged, but only bob’s value remains after the partition heals.
topics: [CAP theorem, AP system, network partition, write conflict]
model: cut-register
covers: [F2]
params: { mode: answer, gossip: 1.6s }
seed: 1
nodes: { client: [alice, bob], replica: [left, right] }
workload:
  - { at: 1.5s, client: bob, op: write, args: { value: open } }
  - { at: 2s, client: alice, op: write, args: { value: closed } }
  - { at: 3.5s, client: alice, op: read }
faults:
  - partition: { at: 1s, until: 3s, groups: [[alice, left], [bob, right]] }
until: 4s
expect:
  - notLinearizable: register
  - violated: no-stale-read
  - holds: replicas-agree-at-end
verdict:
  at: { kind: violation }
  text: Both sides accept a write during the partition, so alice’s later write is overwritten.
  remedy: false
notes:
  - at: { kind: deliver, type: Write, from: alice }
    see: ch1-4/consistent-or-available#write-conflicts
    text: Both sides of the network partition have now accepted a write, and neither has seen the other.
  - at: { kind: deliver, type: Gossip, from: right, to: left }
    see: ch1-4/consistent-or-available#write-conflicts
    text: Both values have version 1, so the replica name breaks the tie. “open” from the replica `right` overwrites “closed”.
  - at: { kind: violation }
    see: ch1-4/consistent-or-available#write-conflicts
    text: alice reads “open”, although her write of “closed” was later and was acknowledged. Her write is lost.
