faultline: 1
title: "Accord fast path: a commit in one round trip"
about: The replica berlin coordinates a write and proposes a timestamp to the other replicas. All three replicas accept the timestamp, so the write commits without a leader.
topics: [fast path, Accord]
model: accord
covers: [R17]
seed: 1
nodes: { replica: [berlin, paris, rome] }
network: { latency: 10ms }
workload:
  - { at: 0ms, client: berlin, op: put, args: { key: seat 12, value: ann } }
until: 200ms
expect:
  - event: { kind: send, type: Accept, count: 0 }
  - atEnd: { node: rome, state: { values: { seat 12: ann } } }
  - linearizable: kv
verdict:
  at: { kind: decide }
  text: A fast quorum accepts the proposed timestamp, so the write commits in one round trip, without a leader.
  result: berlin commits on the fast path
notes:
  - at: { kind: send, type: PreAccept }
    see: ch5/accord#the-fast-path
    text: berlin proposes a timestamp for the write “seat 12 = ann”. Any replica can coordinate a transaction in this way.
  - at: { kind: decide }
    see: ch5/accord#the-fast-path
    text: No replica knows of a conflicting transaction with a later timestamp, so all three accept. The write commits after one round trip, in 20 ms.
