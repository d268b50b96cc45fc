faultline: 1
extend: sloppy-quorum.scenario.yaml
title: "Hinted handoff: a fallback replica delivers the write"
about: During a network partition, replica-3 stores alice’s write with a hint that names replica-1. After the partition heals, it sends the write to replica-1.
topics: [hinted handoff, sloppy quorum]
covers: [R14]
faults:
  - partition: { at: 50ms, until: 600ms, groups: [[alice, replica-2, replica-3], [bob, replica-1]] }
# Without anti-entropy, a replica stays stale after a lost message or a crash.
explore: { only: [delay, duplicate, pause] }
expect:
  - holds: replicas-converge
  - event: { kind: deliver, type: HandOff, node: replica-1, count: 1 }
  - event: { kind: violation, name: fresh-read }
verdict:
  at: { kind: deliver, type: HandOff, node: replica-1 }
  text: The fallback replica hands the write off after the partition, so the replicas converge.
notes:
  - at: { kind: deliver, type: HandOff }
    see: ch5/quorums#sloppy-quorums-and-hinted-handoff
    text: replica-1 receives the write from the fallback replica. Until now, a read from replica-1 was stale.
