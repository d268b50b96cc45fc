faultline: 1
title: "Byzantine replica: an empty register returns a value"
about: No client has written to the register, and one of three replicas is Byzantine. It invents a value with a high tag, and bob’s majority read returns that value.
topics: [Byzantine fault, system model, ABD register]
model: abd-register
covers: [U20]
params: { rule: majority, retry: 100ms, storage: synced }
seed: 2
nodes: { client: [bob], replica: [replica-1, replica-2, replica-3] }
network:
  latency: 10ms
  links: [ { from: replica-3, to: bob, latency: 6ms } ]
workload:
  - { at: 10ms, client: bob, op: read }
faults:
  - lie: { node: replica-3, behaviour: invent }
until: 100ms
expect:
  - violated: no-invented-value
  - violated: atomic
verdict:
  text: bob trusts the highest tag, so he reads a value that the Byzantine replica has invented.
notes:
  - at: { kind: send, node: replica-3, type: Answer }
    see: ch8/system-models#node-failure-models
    text: replica-3 responds with an invented value and a very high tag.
  - at: { kind: send, node: bob, type: Store }
    see: ch8/system-models#node-failure-models
    text: bob selects the invented value because it has the highest tag. He even writes it back to the correct replicas.
  - at: { kind: violation, name: no-invented-value }
    see: ch8/system-models#node-failure-models
    text: bob’s read returns a value that no client has written.
