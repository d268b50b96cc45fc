faultline: 1
extend: kafka-unclean-election.scenario.yaml
title: "min.insync.replicas=1: two acknowledged records are lost"
about: The in-sync replicas (ISR) shrink to the leader, which keeps accepting writes. The leader crashes, and an unclean election loses both records.
topics: [min.insync.replicas, Kafka, unclean leader election]
workload:
  - { at: 2s, client: shop, op: enqueue, args: { value: tea } }
  - { at: 6s, client: shop, op: enqueue, args: { value: bread } }
faults:
  - partition: { at: 1s, groups: [[broker-1], [broker-2]] }
  - crash: { node: broker-1, at: 7s }
until: 11s
expect:
  - event: { kind: return, status: ok, count: 2 }
  - violated: acknowledged-survives
verdict:
  text: Only the leader has stored the two records, so an unclean election loses both.
notes:
  - at: { kind: return, nth: 2 }
    see: ch5/kafka#unclean-leader-election
    text: The second write is acknowledged too. Both records exist only on broker-1.
  - at: { kind: violation }
    see: ch5/kafka#unclean-leader-election
    text: The new leader has neither record. With `min.insync.replicas=2`, neither write would have been acknowledged.
