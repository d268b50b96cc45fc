# The two elections of raft-half-is-no-majority, without clients.
faultline: 1
title: "Election safety: two of four votes elect two leaders"
about: The quorum is wrongly set to two of four Raft servers. A network partition splits the cluster in half, and each half elects a leader in the same term.
topics: [election safety, Raft, majority quorum]
model: raft
covers: [U16]
params: { quorum: 2, heartbeatInterval: 100ms, electionTimeoutMin: 150ms, electionTimeoutMax: 250ms }
seed: 118
nodes: { server: 4, client: 0 }
network:
  latency: 10ms
faults:
  - partition: { at: 0ms, groups: [[s1, s2], [s3, s4]] }
until: 260ms
expect:
  - violated: election-safety
  - event: { kind: state, role: leader, count: 2 }
verdict:
  text: Two quorums of two servers don’t overlap, so each half elects a leader in the same term.
notes:
  - at: { kind: state, role: leader, nth: 1 }
    see: ch8/consensus#majority-quorums
    text: This server becomes the leader with two of four votes, because the quorum is wrongly set to 2.
  - at: { kind: violation, name: election-safety }
    see: ch8/consensus#majority-quorums
    text: The other half of the cluster also elects a leader with two votes. Two leaders in the same term are a split brain.
