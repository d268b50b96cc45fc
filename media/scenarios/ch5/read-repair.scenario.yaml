faultline: 1
extend: replica-stays-behind.scenario.yaml
title: "Read repair: a read updates a stale replica"
about: replica-3 was down and missed alice’s write. bob’s client detects the stale response during a read, and sends the newest value to replica-3.
topics: [read repair, leaderless replication]
covers: [R14]
verdict:
  at: { kind: deliver, type: Repair, node: replica-3 }
  text: The read detects the stale response of replica-3, so the client sends the newest value to that replica.
also:
  workload:
    - { at: 1s, client: bob, op: get, args: { key: dinner } }
# The run has one read. If the write is delayed at both replicas, that read has nothing to repair.
explore: { faults: 1, only: [delay, duplicate, crash, pause] }
expect:
  - holds: replicas-converge
  - event: { kind: send, type: Repair, to: replica-3, count: 1 }
notes:
  - at: { kind: send, type: Repair }
    see: ch5/quorums#read-repair-and-anti-entropy
    text: The response of replica-3 was stale, so bob’s client sends it the newest version.
