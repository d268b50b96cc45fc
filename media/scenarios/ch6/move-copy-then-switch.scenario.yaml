faultline: 1
title: "Slot migration: a write during the copy is lost"
about: node-1 sends a copy of “apples” to node-2 and keeps accepting writes. It then deletes its own version, which includes alice’s acknowledged write.
topics: [slot migration, request routing]
model: slot-migration
covers: [P5]
params: { handover: copy-then-switch }
seed: 1
workload:
  - { at: 0ms, client: node-1, op: move, args: { key: apples, to: node-2 } }
  - { at: 2ms, client: alice, op: add, args: { key: apples, amount: 5 } }
  - { at: 50ms, client: alice, op: get, args: { key: apples } }
until: 500ms
expect:
  - violated: nothing-lost
verdict:
  text: node-1 accepts a write after it has sent the copy, so the migration loses that write.
notes:
  - at: { kind: deliver, type: Add }
    see: ch6/request-routing#slot-migration
    text: node-1 applies the write, but the copy that it sent to node-2 has the old value, 10.
  - at: { kind: return, name: get }
    see: ch6/request-routing#slot-migration
    text: alice reads 10, although her write was acknowledged with 15. The write is lost.
