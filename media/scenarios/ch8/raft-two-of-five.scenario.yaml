faultline: 1
title: "Majority quorum: five Raft servers tolerate two crashes"
about: Two of five servers crash, including the leader. The other three are a majority, so they elect a new leader and commit a write.
topics: [majority quorum, Raft, consensus]
model: raft
covers: [U16]
params: { start: leader, heartbeatInterval: 100ms, electionTimeoutMin: 150ms, electionTimeoutMax: 250ms, clientTimeout: 150ms }
seed: 260
nodes: { server: 5, client: [alice] }
network:
  latency: 10ms
workload:
  - { at: 90ms, client: alice, op: put, args: { key: x, value: 1 } }
faults:
  - crash: { node: s1, at: 30ms }
  - crash: { node: s2, at: 30ms }
until: 340ms
expect:
  - event: { kind: state, role: leader, count: 2 }
  - event: { kind: return, status: ok, count: 1 }
  - holds: election-safety
  - holds: state-machine-safety
verdict:
  at: { kind: return, status: ok }
  text: Three of five servers are a majority, so they elect a leader and commit the write after two crashes.
  result: alice gets the acknowledgement for x = 1
notes:
  - at: { kind: crash, node: s2 }
    see: ch8/consensus#majority-quorums
    text: Two of five servers are down, and one of them was the leader. The remaining three are still a majority.
  - at: { kind: state, role: leader, nth: 2 }
    see: ch8/consensus#majority-quorums
    text: s5 becomes the leader with three of five votes. It needed the vote of every running server.
  - at: { kind: return }
    see: ch8/consensus#majority-quorums
    text: The write is acknowledged after all three running servers have stored it. One more crash would stop the cluster.
