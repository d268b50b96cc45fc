faultline: 1
title: "Leaderless replication: a restarted replica stays stale"
about: replica-3 is down while alice writes, and the other two replicas form a quorum. After its restart it stays stale, because no read or background process repairs it.
topics: [leaderless replication, read repair]
model: quorum-store
covers: [R14]
params: { n: 3, r: 2, w: 2 }
seed: 1
nodes: { client: [alice, bob], replica: [replica-1, replica-2, replica-3] }
workload:
  - { at: 100ms, client: alice, op: put, args: { key: dinner, value: pasta } }
faults:
  - crash: { node: replica-3, at: 50ms, restart: 300ms }
until: 2s
expect:
  - violated: replicas-converge
  - holds: acknowledged-survives
verdict:
  text: replica-3 misses the write and nothing repairs it, so it stays stale after its restart.
notes:
  - at: { kind: return, node: alice }
    see: ch5/quorums#read-repair-and-anti-entropy
    text: Two of three replicas have stored the write, so it is acknowledged.
  - at: { kind: restart }
    see: ch5/quorums#read-repair-and-anti-entropy
    text: replica-3 restarts. There is no leader’s log to compare with, so it can’t detect that it missed a write.
