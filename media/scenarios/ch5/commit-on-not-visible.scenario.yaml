faultline: 1
title: "Hot standby: a commit is durable but not yet visible"
about: With `synchronous_commit=on`, the standby has flushed the write when the primary acknowledges it. alice reads from the standby before it has applied the write, and gets nothing.
topics: [hot standby, synchronous_commit]
model: log-shipping
covers: [R2]
params: { commit: 'on', apply: 60ms }
seed: 1
nodes: { client: [alice], primary: [primary], standby: [standby] }
workload:
  - { at: 0ms, client: alice, op: write, args: { value: 2 cups of tea } }
  - { after: { kind: return, node: alice }, client: alice, op: read, args: { from: standby } }
until: 1s
expect:
  - violated: visible-after-ok
  - holds: acknowledged-survives
verdict:
  text: The standby has flushed the write but not applied it, so alice’s read is stale.
notes:
  - at: { kind: send, type: Progress, from: standby, to: primary, nth: 2 }
    see: ch5/leaders-and-followers#commit-durability
    text: The standby confirms the write when it is on disk. It will apply the write later.
  - at: { kind: return, name: read }
    see: ch5/leaders-and-followers#commit-durability
    text: The standby has the write on disk but has not applied it yet. The read is stale, although no data is lost.
