faultline: 1
title: "Partial write: a write that timed out becomes visible"
about: During a network partition, alice’s write reaches only one of three replicas and times out. The write is not rolled back, and bob later reads it.
topics: [partial write, quorum reads and writes]
model: quorum-store
covers: [R14]
params: { n: 3, r: 2, w: 2, repair: false, timeout: 300ms }
seed: 1
nodes: { client: [alice, bob], replica: [replica-1, replica-2, replica-3] }
network: { latency: { uniform: [5ms, 25ms] } }
workload:
  - { at: 100ms, client: alice, op: put, args: { key: dinner, value: sushi } }
  - { at: 600ms, client: bob, op: get, args: { key: dinner } }
faults:
  - partition: { at: 50ms, until: 500ms, groups: [[alice, replica-1], [replica-2, replica-3]] }
until: 1s
expect:
  - event: { kind: return, node: alice, status: unknown, count: 1 }
  - event: { kind: return, node: bob, result: sushi, count: 1 }
  - violated: replicas-converge
verdict:
  at: { kind: return, node: bob }
  text: The write that timed out is not rolled back on replica-1, so bob reads it later.
  result: bob reads “sushi”
  remedy: false
notes:
  - at: { kind: return, node: alice }
    see: ch5/quorums#partial-writes
    text: "The write times out without a quorum. Its outcome is unknown, not failed: replica-1 has stored it."
  - at: { kind: return, node: bob }
    see: ch5/quorums#partial-writes
    text: bob’s read quorum includes replica-1, so he reads “sushi”. A quorum of the other two replicas would have returned nothing.
