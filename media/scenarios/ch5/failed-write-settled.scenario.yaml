faultline: 1
extend: failed-write-appears.scenario.yaml
title: "Partial write completed: read repair spreads the value"
about: alice’s write reaches only one of three replicas and times out. bob reads the value, and read repair copies it to the other two replicas.
topics: [partial write, read repair]
covers: [R14]
params: { repair: true }
# Read repair updates only the replicas that respond before the timeout.
explore: { only: [duplicate, crash, pause, partition] }
expect:
  - event: { kind: return, node: bob, result: sushi, count: 1 }
  - holds: replicas-converge
verdict:
  at: { kind: send, type: Repair }
  text: Read repair copies the partial write to the other replicas, so all three have the value that bob has read.
notes:
  - at: { kind: send, type: Repair }
    see: ch5/quorums#partial-writes
    text: Read repair copies the newest version, even though its write was never acknowledged.
