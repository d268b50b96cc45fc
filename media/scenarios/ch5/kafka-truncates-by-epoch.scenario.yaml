faultline: 1
extend: kafka-truncates-to-watermark.scenario.yaml
title: "Leader epoch: a follower keeps the committed record"
about: A follower restarts. It asks the leader where its epoch ends, and truncates nothing until it has the response.
topics: [leader epoch, Kafka, log truncation]
covers: [R16]
params: { truncateBy: epoch }
expect:
  - event: { kind: return, status: ok, count: 1 }
  - holds: acknowledged-survives
verdict:
  at: { kind: send, type: OffsetForLeaderEpoch }
  text: The restarted follower truncates nothing until the leader has responded, so it keeps the committed record.
notes:
  - at: { kind: send, type: OffsetForLeaderEpoch }
    see: ch5/kafka#log-truncation-and-leader-epochs
    text: broker-2 asks where epoch 1 ends. The leader crashes before it responds, so broker-2 keeps “tea”.
