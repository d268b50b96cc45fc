faultline: 1
extend: kafka-truncates-to-watermark.scenario.yaml
title: "Leader epoch: a follower keeps the committed record"
about: The leader changes twice in a row. A follower asks the new leader where its epoch ends, and truncates nothing until it has the response.
topics: [leader epoch, Kafka, log truncation]
covers: [R16]
params: { truncateBy: epoch }
expect:
  - event: { kind: return, status: ok, count: 1 }
  - holds: acknowledged-survives
verdict:
  at: { kind: send, type: OffsetForLeaderEpoch }
  text: The follower truncates nothing until the leader has responded, so it keeps the committed record.
  result: broker-3 keeps the committed record
notes:
  - at: { kind: send, type: OffsetForLeaderEpoch }
    see: ch5/kafka#log-truncation-and-leader-epochs
    text: broker-3 asks where epoch 1 ends. The new leader crashes before it responds, so broker-3 keeps “tea”.
