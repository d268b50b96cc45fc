faultline: 1
title: "Masking quorum: five replicas tolerate a Byzantine one"
about: alice writes the value 1, and one of five replicas responds to reads with an invented value. bob accepts a value only if two replicas report it, so he reads 1.
topics: [masking quorum, Byzantine fault, system model, ABD register]
model: abd-register
covers: [U20]
params: { rule: masking, f: 1, retry: 100ms, storage: synced }
seed: 2
nodes: { client: [alice, bob], replica: 5 }
network:
  latency: 10ms
  links: [ { from: replica-5, to: bob, latency: 6ms } ]
workload:
  - { at: 10ms, client: alice, op: write, args: { value: 1 } }
  - { at: 100ms, client: bob, op: read }
faults:
  - lie: { node: replica-5, behaviour: invent }
until: 200ms
expect:
  - holds: no-invented-value
  - holds: atomic
  - holds: operations-finish
  - event: { kind: return, status: ok, count: 2 }
verdict:
  at: { kind: return, node: bob, status: ok }
  text: bob accepts a value only if two replicas report it, so he ignores the invented value and reads alice’s write.
  result: bob reads 1
notes:
  - at: { kind: send, node: replica-5, type: Answer, nth: 2 }
    see: ch8/system-models#guarantees-in-each-model
    text: replica-5 responds with an invented value. No other replica reports this value.
  - at: { kind: quorum, node: bob, nth: 4 }
    see: ch8/system-models#guarantees-in-each-model
    text: bob has four of five responses. At least two are from correct replicas that have stored alice’s write.
  - at: { kind: return, node: bob }
    see: ch8/system-models#guarantees-in-each-model
    text: bob reads alice’s value. Only one replica reported the invented value, and two are required.
