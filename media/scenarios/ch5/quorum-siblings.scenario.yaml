faultline: 1
extend: quorum-last-write.scenario.yaml
title: "Version vectors: replicas keep both concurrent writes"
about: alice writes “pasta” while bob writes “sushi”. The version vectors show that the writes are concurrent, so the replicas keep both as siblings.
topics: [version vector, siblings, concurrent writes, leaderless replication]
covers: [R14]
params: { versions: vector }
# Without anti-entropy, a replica stays stale after a lost message or a crash.
explore: { only: [delay, duplicate, pause] }
expect:
  - holds: no-write-vanishes
  - holds: replicas-converge
  - event: { kind: return, node: alice, result: [pasta, sushi], count: 1 }
verdict:
  at: { kind: return, node: alice, result: [pasta, sushi] }
  text: The two writes are concurrent, so both values are kept as siblings.
notes:
  - at: { kind: return, node: alice, nth: 2 }
    see: ch5/quorums#concurrent-writes
    text: The read returns both siblings. alice has now seen both, so her next write will replace both.
