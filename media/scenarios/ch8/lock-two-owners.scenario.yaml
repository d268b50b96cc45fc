# alice and bob request a free lock 4 ms apart, at different nodes. lock-one-owner differs in one parameter.
faultline: 1
title: "Check-then-act: two nodes grant the same lock"
about: Each node checks only its own table before it grants a lock. alice and bob request the lock at different nodes 4 ms apart, and both get it.
topics: [check-then-act, distributed lock, linearizability]
model: only-one
covers: [U17]
params: { decide: own-belief }
nodes: { client: [alice, bob], node: [node-1, node-2, node-3] }
network:
  latency: 10ms
  links:
    - { from: alice, to: node-1, latency: 1ms }
    - { from: node-1, to: alice, latency: 1ms }
    - { from: bob, to: node-2, latency: 1ms }
    - { from: node-2, to: bob, latency: 1ms }
workload:
  - { at: 0ms, client: alice, op: acquire }
  - { at: 4ms, client: bob, op: acquire }
until: 2s
expect:
  - violated: one-owner
  - notLinearizable: lock
  - event: { kind: return, name: acquire, status: ok, count: 2 }
verdict:
  text: Each node checks only its own table, so alice and bob both get the lock.
notes:
  - at: { kind: timer-set, node: node-1, name: act }
    see: ch8/majority#check-then-act
    text: node-1 checks its table and finds the lock free, so it will grant the lock to alice.
  - at: { kind: timer-set, node: node-2, name: act }
    see: ch8/majority#check-then-act
    text: node-2 has not received alice’s grant yet, so it also finds the lock free.
  - at: { kind: deliver, node: node-2, type: Replicate }
    see: ch8/majority#check-then-act
    text: node-2 receives alice’s grant and overwrites bob’s entry. But it has already granted the lock to bob.
  - at: { kind: return, node: bob }
    see: ch8/majority#linearizability
    text: bob gets the lock, although alice has not released it, so both use the printer concurrently. The history is not linearizable.
