faultline: 1
title: "Concurrent writes: the later timestamp silently wins"
about: alice writes “pasta” while bob writes “sushi”, and both writes are acknowledged. The replicas keep only the value with the higher timestamp, so “pasta” is lost.
topics: [concurrent writes, last write wins, leaderless replication]
model: quorum-store
covers: [R14]
params: { n: 2, r: 1, w: 2, versions: stamp }
seed: 1
nodes: { client: [alice, bob], replica: [replica-1, replica-2] }
workload:
  - { at: 0ms, client: alice, op: put, args: { key: dinner, value: pasta } }
  - { at: 0ms, client: bob, op: put, args: { key: dinner, value: sushi } }
  - { at: 100ms, client: alice, op: get, args: { key: dinner } }
until: 1s
expect:
  - violated: no-write-vanishes
  - holds: replicas-converge
verdict:
  text: The replicas keep only the higher timestamp, so the acknowledged write “pasta” is lost.
notes:
  - at: { kind: invoke, node: bob, name: put }
    see: ch5/quorums#concurrent-writes
    text: alice and bob write the same key concurrently. bob’s write gets the higher timestamp.
  - at: { kind: return, node: alice, nth: 2 }
    see: ch5/quorums#concurrent-writes
    text: alice wrote “pasta” but reads “sushi”. bob’s write had the higher timestamp and replaced a value that he had never seen.
