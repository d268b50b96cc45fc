faultline: 1
extend: kafka-unclean-election.scenario.yaml
title: "Clean leader election: no data loss, but no leader"
about: The only in-sync replica crashes. The controller won’t elect an out-of-sync replica, so the partition is unavailable.
topics: [clean leader election, Kafka, in-sync replicas]
covers: [R16]
params: { unclean: false }
expect:
  - event: { kind: return, status: ok, count: 1 }
  - holds: acknowledged-survives
  - atEnd: { node: controller, state: { leader: '' } }
verdict:
  at: { kind: state, node: controller, set: { leader: '' }, nth: 2 }
  text: The controller elects no out-of-sync replica. The partition is unavailable, but no committed record is lost.
  result: the controller finds no eligible leader
notes:
  - at: { kind: return }
    see: ch5/kafka#unclean-leader-election
    text: Only broker-1 has the record. It is the only broker that the controller may elect.
