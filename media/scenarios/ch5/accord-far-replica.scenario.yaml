faultline: 1
title: "Fast quorum: one distant replica delays every commit"
about: With three replicas, the fast path of Accord needs all three. A message to sydney takes 150 ms, so every commit takes 300 ms.
topics: [fast quorum, Accord]
model: accord
covers: [R17]
params: { electorate: 0 }
seed: 1
nodes: { replica: [berlin, paris, sydney] }
network:
  latency: 10ms
  links:
    - { between: [berlin, sydney], latency: 150ms }
    - { between: [paris, sydney], latency: 150ms }
workload:
  - { at: 0ms, client: berlin, op: put, args: { key: seat 12, value: ann } }
until: 1s
expect:
  - event: { kind: send, type: Accept, count: 0 }
  - linearizable: kv
verdict:
  at: { kind: decide }
  text: The fast path needs all three replicas, so the commit waits 300 ms for sydney.
  remedy: false
notes:
  - at: { kind: decide }
    see: ch5/accord#the-fast-quorum-and-the-electorate
    text: The write commits after 300 ms, when the response from sydney arrives. The response from paris arrived after 20 ms.
