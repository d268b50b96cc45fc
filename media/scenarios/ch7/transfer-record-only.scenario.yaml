faultline: 1
title: "Write intents: the commit is atomic, but a read is not"
about: alice writes both balances as intents, and commits them with one write to a transaction record. bob reads one account before the commit and the other after it.
topics: [write intent, commit point, read skew, multi-object transaction]
model: transfer
covers: [T2]
params: { write: intents, read: record }
seed: 1
nodes: { writer: [alice], reader: [bob], store: [store] }
network:
  latency: 10ms
  links: [ { between: [bob, store], latency: 25ms } ]
workload:
  - { at: 0ms, client: alice, op: transfer, args: { from: checking, to: savings, amount: 30 } }
  - { at: 0ms, client: bob, op: total }
until: 600ms
expect:
  - violated: sum-is-constant
  - holds: transfer-all-or-nothing
  - holds: no-intent-left
verdict:
  text: The transfer commits between bob’s two reads, so his total is 180 instead of 150.
notes:
  - at: { kind: deliver, type: Get, from: bob, to: store, nth: 1 }
    see: ch7/transfer#intents-and-the-transaction-record
    text: bob reads 100 from “checking”, before the transfer commits.
  - at: { kind: state, node: store, name: records, nth: 2 }
    see: ch7/transfer#intents-and-the-transaction-record
    text: "The commit point: one write to the transaction record makes both intents valid."
  - at: { kind: violation }
    see: ch7/transfer#consistent-reads
    text: bob has read 100 and 80. Each balance was current when he read it, but they never existed at the same time.
