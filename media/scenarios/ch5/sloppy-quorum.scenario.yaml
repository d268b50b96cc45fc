faultline: 1
title: "Sloppy quorum: a read is stale although w + r > n"
about: With n = 2, w = 2 and r = 1, a network partition separates alice from the home replica replica-1, so the fallback replica-3 accepts her write. bob reaches only replica-1, which does not have the write.
topics: [sloppy quorum, leaderless replication]
model: quorum-store
covers: [R14]
params: { n: 2, r: 1, w: 2, sloppy: true, handoff: 500ms }
seed: 1
nodes: { client: [alice, bob], replica: [replica-1, replica-2, replica-3] }
workload:
  - { at: 100ms, client: alice, op: put, args: { key: party, value: Friday } }
  - { at: 400ms, client: bob, op: get, args: { key: party } }
faults:
  - partition: { at: 50ms, groups: [[alice, replica-2, replica-3], [bob, replica-1]] }
until: 2s
expect:
  - event: { kind: return, node: alice, status: ok, count: 1 }
  - violated: fresh-read
  - violated: replicas-converge
verdict:
  text: The write quorum includes a fallback replica, so bob’s read quorum doesn’t overlap it.
notes:
  - at: { kind: return, node: alice }
    see: ch5/quorums#sloppy-quorums-and-hinted-handoff
    text: The write has w = 2 responses, but replica-3 is only a fallback replica. The n = 2 home replicas of this key are replica-1 and replica-2.
  - at: { kind: violation }
    see: ch5/quorums#sloppy-quorums-and-hinted-handoff
    text: The read is stale although w + r = 3 is more than n = 2. The write quorum included a fallback replica, so the two quorums do not overlap.
