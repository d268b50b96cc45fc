faultline: 1
extend: kafka-one-in-sync.scenario.yaml
title: "min.insync.replicas=2: the leader rejects the write"
about: The in-sync replicas (ISR) shrink to one, and two are required. The producer gets errors, so no acknowledged record can be lost.
topics: [min.insync.replicas, Kafka, in-sync replicas]
params: { minInsync: 2 }
expect:
  - event: { kind: return, status: ok, count: 0 }
  - event: { kind: send, type: NotEnoughReplicas }
  - holds: acknowledged-survives
verdict:
  at: { kind: send, type: NotEnoughReplicas }
  text: The ISR is too small, so the leader rejects the write instead of acknowledging a single copy.
  result: broker-1 rejects the write with NotEnoughReplicas
notes:
  - at: { kind: send, type: NotEnoughReplicas }
    see: ch5/kafka#unclean-leader-election
    text: The ISR has shrunk to the leader, so the waiting write of “tea” fails with `NotEnoughReplicas`. The leader will also reject “bread”, without storing it.
