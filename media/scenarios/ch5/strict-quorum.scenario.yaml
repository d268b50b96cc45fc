faultline: 1
extend: sloppy-quorum.scenario.yaml
title: "Strict quorum: a network partition blocks the write"
about: Only the two home replicas of the key count for the quorum. A network partition separates alice from one of them, so her write times out.
topics: [strict quorum, sloppy quorum, quorum reads and writes]
covers: [R14]
params: { sloppy: false }
expect:
  - event: { kind: return, node: alice, status: unknown, count: 1 }
  - holds: fresh-read
verdict:
  at: { kind: return, node: alice }
  text: alice reaches only one of the two home replicas, so her write times out.
  result: alice gets no quorum, so the outcome is unknown
  remedy: false
notes:
  - at: { kind: return, node: alice }
    see: ch5/quorums#sloppy-quorums-and-hinted-handoff
    text: The write times out with one of two required responses. It was never acknowledged, so bob’s empty result was not stale.
