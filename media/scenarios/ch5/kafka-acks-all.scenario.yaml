faultline: 1
extend: kafka-acks-one.scenario.yaml
title: "Kafka acks=all: the record survives a leader crash"
about: The leader acknowledges the record only after every in-sync replica has stored it. Then it crashes, and no data is lost.
topics: [acks, Kafka, in-sync replicas]
covers: [R16]
params: { acks: all }
expect:
  - event: { kind: return, status: ok, count: 1 }
  - holds: acknowledged-survives
  - holds: committed-survives
verdict:
  at: { kind: decide }
  text: Every in-sync replica stored the record before the acknowledgement, so it survives the crash of the leader.
  result: broker-1 commits “tea”
notes:
  - at: { kind: decide }
    see: ch5/kafka#acks-and-the-high-watermark
    text: broker-2 has requested offset 1, so it has stored offset 0. The leader commits the record and advances the high watermark.
