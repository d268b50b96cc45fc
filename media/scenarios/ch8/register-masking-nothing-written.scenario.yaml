faultline: 1
title: "Masking quorum: an invented value is ignored"
about: No client has written to the register, and one of five replicas invents a value. bob accepts a value only if two replicas report it, so he correctly reads no value.
topics: [masking quorum, Byzantine fault, system model, ABD register]
model: abd-register
covers: [U20]
params: { rule: masking, f: 1, retry: 100ms, storage: synced }
seed: 2
nodes: { client: [bob], replica: 5 }
network:
  latency: 10ms
  links: [ { from: replica-5, to: bob, latency: 6ms } ]
workload:
  - { at: 10ms, client: bob, op: read }
faults:
  - lie: { node: replica-5, behaviour: invent }
until: 100ms
expect:
  - holds: no-invented-value
  - holds: atomic
  - event: { kind: return, status: ok, count: 1 }
verdict:
  at: { kind: return, node: bob, status: ok }
  text: bob accepts a value only if two replicas report it, so he ignores the invented value.
  result: bob reads nothing
notes:
  - at: { kind: send, node: replica-5, type: Answer }
    see: ch8/system-models#guarantees-in-each-model
    text: replica-5 responds with an invented value. No other replica reports this value.
  - at: { kind: quorum, node: bob, nth: 4 }
    see: ch8/system-models#guarantees-in-each-model
    text: bob has four of five responses. At most one is from a Byzantine replica, so at least three are correct.
  - at: { kind: return, node: bob }
    see: ch8/system-models#guarantees-in-each-model
    text: bob correctly reads no value. Only one replica reported the invented value, and two are required.
