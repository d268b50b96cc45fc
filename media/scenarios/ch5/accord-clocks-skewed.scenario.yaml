faultline: 1
extend: accord-fast-path-with-conflict.scenario.yaml
title: "Accord with clock skew: slower, but the order is correct"
about: The clock of paris is 50 ms behind, so its later write gets the earlier timestamp. The other replicas reject that timestamp, and the write takes the slow path.
topics: [Accord, slow path]
covers: [R17]
clocks: { paris: { offset: -50ms } }
expect:
  - event: { kind: send, type: Accept, count: 2 }
  - holds: applied-in-order
  - linearizable: kv
verdict:
  at: { kind: decide, node: paris }
  text: The write with the skewed timestamp needs a second round trip, but all replicas agree on the order.
  result: paris commits on the slow path
notes:
  - at: { kind: send, type: Accept }
    see: ch5/accord#the-slow-path
    text: The other replicas have rejected the timestamp from the slow clock. paris commits “bob” with a later timestamp, so “bob” is still ordered after “ann”.
