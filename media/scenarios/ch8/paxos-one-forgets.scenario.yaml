# The smallest case of paxos-forgetful. paxos-one-remembers differs only in `storage`.
faultline: 1
title: "Paxos acceptor: a restart erases the accepted value"
about: The only acceptor keeps its state in memory. It accepts “red”, restarts, and then accepts “blue” as well.
topics: [Paxos, stable storage]
model: paxos
covers: [U16]
params: { storage: memory }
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
  - violated: agreement
  - event: { kind: decide, count: 2 }
  - event: { kind: return, status: ok, count: 2 }
verdict:
  text: The acceptor loses its accepted value in a restart, so two values are chosen.
notes:
  - at: { kind: decide, nth: 1 }
    see: ch8/consensus#paxos-in-two-phases
    text: The only acceptor is a majority by itself. It has accepted “red”, so “red” is chosen.
  - at: { kind: send, node: a1, type: Promise, nth: 2 }
    see: ch8/consensus#stable-storage
    text: This promise should report the accepted value “red”, but a1 lost its state in the crash.
  - at: { kind: violation }
    see: ch8/consensus#stable-storage
    text: Now “blue” is chosen too. More acceptors don’t help if the acceptor that is in both majorities loses its state.
