faultline: 1
title: "Byzantine replica: a majority read returns a forged value"
about: alice writes the value 1, and then one of three replicas becomes Byzantine. It invents a value with a higher tag, and bob’s majority read returns that value.
topics: [Byzantine fault, system model, ABD register]
model: abd-register
covers: [U20]
params: { rule: majority, retry: 100ms, storage: synced }
seed: 2
nodes: { client: [alice, bob], replica: [replica-1, replica-2, replica-3] }
network:
  latency: 10ms
  links: [ { from: replica-3, to: bob, latency: 6ms } ]
workload:
  - { at: 10ms, client: alice, op: write, args: { value: 1 } }
  - { at: 100ms, client: bob, op: read }
faults:
  - lie: { node: replica-3, behaviour: invent, at: 90ms }
until: 200ms
expect:
  - violated: no-invented-value
  - violated: atomic
verdict:
  text: bob trusts the highest tag, so he reads a value that the Byzantine replica has invented.
notes:
  - at: { kind: send, node: replica-3, type: Answer, nth: 2 }
    see: ch8/system-models#node-failure-models
    text: replica-3 responds with an invented value whose tag is higher than the tag of alice’s write.
  - at: { kind: send, node: bob, type: Store }
    see: ch8/system-models#node-failure-models
    text: bob selects the invented value because it has the highest tag. He even writes it back to the correct replicas.
  - at: { kind: violation, name: no-invented-value }
    see: ch8/system-models#node-failure-models
    text: bob’s read returns a value that no client has written.
