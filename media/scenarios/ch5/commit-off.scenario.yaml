faultline: 1
title: "synchronous_commit=off: a power failure loses a commit"
about: The primary acknowledges the write before it flushes its log to disk. It loses power before the flush, so the write is lost.
topics: [synchronous_commit, commit durability]
model: log-shipping
covers: [R2]
params: { commit: 'off' }
seed: 1
nodes: { client: [alice], primary: [primary], standby: [standby] }
workload:
  - { at: 0ms, client: alice, op: write, args: { value: 2 cups of tea } }
  - { at: 400ms, client: alice, op: read, args: { from: primary } }
faults:
  - disk: { node: primary, at: 0ms, loseUnsynced: true }
  - crash: { node: primary, after: { kind: return, node: alice }, restart: 200ms }
until: 1s
expect:
  - violated: acknowledged-survives
  - event: { kind: return, name: read, result: null, count: 1 }
verdict:
  text: The primary acknowledges the write before the flush, so a power failure loses it.
notes:
  - at: { kind: return, name: write }
    see: ch5/leaders-and-followers#commit-durability
    text: The write is acknowledged after 20 ms. It exists only in the memory of the primary.
  - at: { kind: violation }
    see: ch5/leaders-and-followers#commit-durability
    text: The primary restarts and recovers its log from disk. The acknowledged write was never flushed, so it is lost.
