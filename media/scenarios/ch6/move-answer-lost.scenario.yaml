faultline: 1
title: "Retry after a slot migration: a write is applied twice"
about: The response to alice’s write is lost, and “apples” moves to node-2 before she retries. node-2 has no record of the first attempt and applies the write again.
topics: [slot migration, deduplication during migration]
model: slot-migration
covers: [P5]
params: { ids: false }
seed: 1
workload:
  - { at: 0ms, client: alice, op: add, args: { key: apples, amount: 5 } }
  - { at: 50ms, client: node-1, op: move, args: { key: apples, to: node-2 } }
faults:
  - lose: { type: Answer, nth: 1 }
until: 500ms
expect:
  - violated: served-once
verdict:
  text: node-2 has no record of the first attempt, so it applies alice’s retry a second time.
notes:
  - at: { kind: lose }
    see: ch6/request-routing#deduplication-during-a-migration
    text: node-1 has applied the write, but the response is lost. alice can’t know whether the write succeeded.
  - at: { kind: deliver, type: Keys, from: node-1, to: node-2 }
    see: ch6/request-routing#deduplication-during-a-migration
    text: The key moves to node-2, but without a record of the requests that node-1 has applied.
  - at: { kind: return, name: add }
    see: ch6/request-routing#deduplication-during-a-migration
    text: The counter was 10 and alice added 5, but the result is 20. The write was applied twice.
