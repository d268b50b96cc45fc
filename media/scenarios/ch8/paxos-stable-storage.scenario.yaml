# paxos-forgetful has the same faults, and differs only in `storage`.
faultline: 1
title: "Stable storage: a chosen Paxos value survives a restart"
about: Each acceptor writes its state to disk before it responds. One acceptor restarts after “red” is chosen, and reports “red” to the next proposer.
topics: [stable storage, Paxos, crash-recovery]
model: paxos
covers: [U16]
params: { storage: synced }
seed: 1
nodes: { proposer: [p1, p2], acceptor: [a1, a2, a3], learner: [l1] }
network:
  latency: 10ms
workload:
  - { at: 0ms, client: p1, op: propose, args: { value: red } }
  - { at: 80ms, client: p2, op: propose, args: { value: blue } }
faults:
  - crash: { node: a3, at: 0ms, restart: 60ms }
  - crash: { node: a1, at: 50ms }
  - crash: { node: a2, at: 50ms, restart: 60ms }
  - lose: { type: Chosen, to: p2, nth: 1 }
until: 250ms
expect:
  - event: { kind: decide, count: 1 }
  - event: { kind: decide, value: red }
  - event: { kind: return, node: p2, status: ok }
  - holds: agreement
  - holds: validity
verdict:
  at: { kind: send, node: p2, type: Accept }
  text: The restarted acceptor reads “red” from its disk, so p2 must propose “red” too.
  highlight:
    phrase: reads “red” from its disk
    events: [{ kind: deliver, type: Promise, from: a2, to: p2 }]
notes:
  - at: { kind: disk, node: a2, nth: 2 }
    see: ch8/consensus#stable-storage
    text: a2 syncs its state to disk before it responds. A crash therefore can’t erase a promise that a2 has sent.
  - at: { kind: state, node: a2, nth: 5 }
    see: ch8/consensus#stable-storage
    text: a2 has restarted. It reads its promise and the accepted value “red” from disk.
  - at: { kind: send, node: p2, type: Accept }
    see: ch8/consensus#stable-storage
    text: The promise from a2 reports the accepted value “red”. So p2 proposes “red” instead of “blue”.
