# paxos-one-forgets has the same crash, and differs only in `storage`.
faultline: 1
title: "Paxos acceptor: the accepted value is restored from disk"
about: The only acceptor writes “red” to disk before it responds, and then restarts. It reports “red” to the next proposer, which must adopt that value.
topics: [Paxos, stable storage]
model: paxos
covers: [U16]
params: { storage: synced }
seed: 1
nodes: { proposer: [p1, p2], acceptor: [a1], learner: [l1] }
network:
  latency: 10ms
workload:
  - { at: 0ms, client: p1, op: propose, args: { value: red } }
  - { at: 80ms, client: p2, op: propose, args: { value: blue } }
faults:
  - crash: { node: a1, at: 50ms, restart: 60ms }
  - lose: { type: Chosen, to: p2, nth: 1 }
until: 250ms
expect:
  - holds: agreement
  - event: { kind: decide, value: red }
  - event: { kind: return, status: ok, count: 2 }
verdict:
  at: { kind: send, node: p2, type: Accept }
  text: The restarted acceptor reads “red” from its disk, so p2 must propose “red” too.
notes:
  - at: { kind: restart, node: a1 }
    see: ch8/consensus#stable-storage
    text: a1 restarts. It reads its promise and the accepted value “red” from disk.
  - at: { kind: send, node: a1, type: Promise, nth: 2 }
    see: ch8/consensus#stable-storage
    text: The promise from a1 reports the accepted value “red”.
  - at: { kind: send, node: p2, type: Accept }
    see: ch8/consensus#stable-storage
    text: p2 wanted “blue”, but it must propose the reported value “red”.
