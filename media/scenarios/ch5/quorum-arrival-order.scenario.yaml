faultline: 1
title: "Concurrent writes without versions: the replicas diverge"
about: alice and bob write the same key, and each replica keeps the value that arrives last. One replica misses a write and two receive the writes in opposite orders, so they diverge.
topics: [concurrent writes, leaderless replication]
model: quorum-store
covers: [R14]
params: { n: 3, r: 3, w: 2, versions: none }
seed: 1
nodes: { client: [alice, bob], replica: [replica-1, replica-2, replica-3] }
network:
  latency: 10ms
  links: [{ from: alice, to: replica-3, latency: 25ms }]
workload:
  - { at: 0ms, client: alice, op: put, args: { key: dinner, value: pasta } }
  - { at: 5ms, client: bob, op: put, args: { key: dinner, value: sushi } }
  - { at: 50ms, client: bob, op: get, args: { key: dinner } }
faults:
  - lose: { type: Put, from: bob, to: replica-1, nth: 1 }
until: 100ms
expect:
  - violated: replicas-converge
verdict:
  at: { kind: return, name: get }
  remedy: false
  text: Each replica keeps the write that arrives last, so the replicas end with different values.
notes:
  - at: { kind: lose }
    see: ch5/quorums#concurrent-writes
    text: replica-1 never receives bob’s write, so it keeps “pasta”.
  - at: { kind: deliver, type: Put, from: bob, to: replica-2 }
    see: ch5/quorums#concurrent-writes
    text: replica-2 receives “sushi” last, so it overwrites “pasta”.
  - at: { kind: deliver, type: Put, from: alice, to: replica-3 }
    see: ch5/quorums#concurrent-writes
    text: replica-3 receives “pasta” last, so it overwrites “sushi”.
  - at: { kind: return, name: get }
    see: ch5/quorums#concurrent-writes
    text: The responses differ. Without versions, bob can’t tell which value the replicas should keep.
