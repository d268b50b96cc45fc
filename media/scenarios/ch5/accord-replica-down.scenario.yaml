faultline: 1
title: "Fast quorum: a crashed replica forces the slow path"
about: The fast path of Accord needs all three replicas, but rome is down. berlin waits for a timeout of 100 ms, and then commits with a majority on the slow path.
topics: [fast quorum, Accord, slow path]
model: accord
covers: [R17]
params: { electorate: 0, timeout: 100ms }
seed: 1
nodes: { replica: [berlin, paris, rome] }
network: { latency: 10ms }
workload:
  - { at: 10ms, client: berlin, op: put, args: { key: seat 12, value: ann } }
faults:
  - crash: { node: rome, at: 5ms }
until: 400ms
expect:
  - event: { kind: send, type: Accept }
  - event: { kind: return, status: ok, count: 1 }
verdict:
  at: { kind: decide }
  text: The fast quorum is unavailable after the crash, but a majority commits the write on the slow path.
  result: berlin commits on the slow path
notes:
  - at: { kind: send, type: Accept }
    see: ch5/accord#the-fast-quorum-and-the-electorate
    text: rome has not responded within 100 ms, so there is no fast quorum. berlin starts the slow path, which needs only two of three replicas.
