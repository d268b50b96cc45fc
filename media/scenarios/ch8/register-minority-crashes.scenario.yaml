faultline: 1
title: "Crash-stop: a register survives one crashed replica"
about: A register has three replicas, and replica-3 has crashed. Writes and reads each wait for a majority, so bob’s read finds alice’s write.
topics: [crash-stop, system model, ABD register, majority quorum]
model: abd-register
covers: [U20]
params: { rule: majority, retry: 100ms, storage: synced }
seed: 2
nodes: { client: [alice, bob], replica: [replica-1, replica-2, replica-3] }
network:
  latency: 10ms
workload:
  - { at: 10ms, client: alice, op: write, args: { value: 1 } }
  - { at: 100ms, client: bob, op: read }
faults:
  - crash: { node: replica-3, at: 0ms }
until: 200ms
expect:
  - holds: atomic
  - holds: operations-finish
  - event: { kind: return, status: ok, count: 2 }
verdict:
  at: { kind: return, node: bob, status: ok }
  text: The read quorum and the write quorum overlap, so bob reads alice’s write although a replica has crashed.
notes:
  - at: { kind: quorum, node: alice, nth: 2 }
    see: ch8/system-models#node-failure-models
    text: A majority has responded. alice doesn’t need to know whether replica-3 has crashed or is slow.
  - at: { kind: return, node: alice }
    see: ch8/system-models#node-failure-models
    text: A majority has stored the value. Every later read quorum includes at least one of these replicas.
  - at: { kind: send, node: bob, type: Store }
    see: ch8/system-models#node-failure-models
    text: bob writes the value back before he returns it. This guarantees that no later read returns an older value.
