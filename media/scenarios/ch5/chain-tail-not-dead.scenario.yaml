faultline: 1
title: "Chain replication: a partitioned tail serves a stale read"
about: A network partition separates the tail from the master, which removes it from the chain. bob still reaches the old tail and reads a stale value.
topics: [chain replication, tail failure]
model: chain-replication
covers: [R11]
seed: 1
nodes: { client: [alice, bob], server: [head, middle, tail], master: [master] }
network: { latency: 1ms, ordered: true }
workload:
  - { at: 1s, client: alice, op: write, args: { value: tea } }
  - { at: 1.5s, client: bob, op: read }
faults:
  - partition: { at: 100ms, groups: [[alice, head, middle, master], [bob, tail]] }
until: 4s
expect:
  - notLinearizable: register
verdict:
  text: The old tail doesn’t know that it was removed, so it serves a stale read to bob.
  result: bob reads no value
notes:
  - at: { kind: return, node: alice }
    see: ch5/chain-replication#the-fail-stop-assumption
    text: The new tail acknowledges the write of alice. The old tail is behind the network partition and doesn’t receive it.
  - at: { kind: return, node: bob }
    see: ch5/chain-replication#the-fail-stop-assumption
    text: The old tail doesn’t know that it was removed, so it serves the read. bob misses an acknowledged write, which violates linearizability.
