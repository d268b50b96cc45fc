faultline: 1
title: "Stale read: quorums with w = r = 1 do not overlap"
about: With three replicas, alice’s write and bob’s read each wait for only one response. bob’s first response comes from a replica that has not received the write.
topics: [stale read, quorum reads and writes, leaderless replication]
model: quorum-store
covers: [R14]
params: { n: 3, r: 1, w: 1, repair: false }
seed: 3
nodes: { client: [alice, bob], replica: [replica-1, replica-2, replica-3] }
network: { latency: { exponential: { mean: 20ms } } }
workload:
  - { at: 0ms, client: alice, op: put, args: { key: dinner, value: pasta } }
  - { after: { kind: return, node: alice }, client: bob, op: get, args: { key: dinner } }
until: 1s
expect:
  - violated: fresh-read
  - holds: replicas-converge
verdict:
  text: The read quorum and the write quorum share no replica, so bob misses alice’s write.
  result: stale read
controls:
  - { label: Write quorum w, set: params.w, from: 1, to: 3 }
  - { label: Read quorum r, set: params.r, from: 1, to: 3 }
notes:
  - at: { kind: return, node: alice }
    see: ch5/quorums#read-and-write-quorums
    text: The write is acknowledged after one replica has stored it, because w = 1.
  - at: { kind: return, node: bob }
    see: ch5/quorums#read-and-write-quorums
    text: The read returns after one response, because r = 1. That replica has not received the write, so the result is stale.
