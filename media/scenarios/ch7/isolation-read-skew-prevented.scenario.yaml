faultline: 1
extend: isolation-read-skew.scenario.yaml
title: "Snapshot isolation: read skew is prevented"
about: With snapshot isolation, alice reads two accounts while bob transfers 30 between them. Both reads use the snapshot from her first statement.
topics: [snapshot isolation, read skew, multi-version concurrency control]
covers: [T7]
params: { level: snapshot }
expect:
  - holds: no-read-skew
verdict:
  at: { kind: return, node: alice, nth: 2 }
  text: alice reads both accounts from the same snapshot, so her total is correct.
notes:
  - at: { kind: return, node: alice, nth: 2 }
    see: ch7/isolation#read-skew
    text: alice has read 100 and 50. The balances are stale, but they are consistent with each other.
