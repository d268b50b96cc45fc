faultline: 1
extend: accord-fast-path.scenario.yaml
title: "Accord dependencies: conflicting writes commit in order"
about: Two replicas write the same key, 12 ms apart. Every replica receives the two writes in timestamp order, so both commit on the fast path.
topics: [transaction dependencies, Accord, fast path]
covers: [R17]
workload:
  - { at: 0ms, client: berlin, op: put, args: { key: seat 12, value: ann } }
  - { at: 12ms, client: paris, op: put, args: { key: seat 12, value: bob } }
expect:
  - event: { kind: send, type: Accept, count: 0 }
  - holds: applied-in-order
  - linearizable: kv
verdict:
  at: { kind: decide, node: paris }
  text: Every replica receives the writes in timestamp order, so both commit in one round trip.
notes:
  - at: { kind: decide, node: paris }
    see: ch5/accord#the-fast-path
    text: The responses list the write “ann” as a dependency. paris therefore executes the write “bob” after it.
