faultline: 1
extend: replica-stays-behind.scenario.yaml
title: "Anti-entropy: a background process repairs a replica"
about: replica-3 was down and missed alice’s write, and no client reads the key. The replicas periodically compare Merkle trees, find the difference, and copy the missing value.
topics: [anti-entropy, Merkle tree, leaderless replication]
covers: [R14]
params: { antiEntropy: 800ms }
expect:
  - holds: replicas-converge
  - event: { kind: send, type: Entries }
verdict:
  at: { kind: deliver, node: replica-3, type: Entries }
  text: Anti-entropy copies the write that replica-3 missed while it was down, although no client reads the key.
  result: replica-3 gets the missed write
notes:
  - at: { kind: send, type: Entries }
    see: ch5/quorums#read-repair-and-anti-entropy
    text: The hashes differ in only one leaf of the Merkle tree, so the replicas exchange only the keys in that leaf.
