faultline: 1
title: "Safety and liveness: without a majority, a read blocks"
about: Two of three replicas crash before bob reads. The read never returns a wrong value, so safety holds, but it never finishes, so liveness is violated.
topics: [safety and liveness, crash-stop, system model, ABD register, majority quorum]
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
  - crash: { node: replica-2, at: 80ms }
  - crash: { node: replica-3, at: 80ms }
until: 400ms
expect:
  - holds: atomic
  - violated: operations-finish
  - event: { kind: return, status: ok, count: 1 }
verdict:
  text: Two of three replicas are down, so bob’s read never gets a majority and never returns.
notes:
  - at: { kind: quorum, node: bob, nth: 1 }
    see: ch8/system-models#safety-and-liveness
    text: Only replica-1 has responded. It has the latest value, but bob can’t know that without a majority.
  - at: { kind: violation }
    see: ch8/system-models#safety-and-liveness
    text: bob’s read can’t finish while two of three replicas are down. Liveness is violated, but safety is not.
