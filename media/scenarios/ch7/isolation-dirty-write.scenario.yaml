faultline: 1
title: "Dirty write: bob gets the car, alice gets the invoice"
about: Without isolation, alice and bob buy the same car concurrently. The database keeps one write from each transaction.
topics: [dirty write]
model: isolation
covers: [T7]
params: { level: none, rows: 'car=for sale, invoice=nobody' }
seed: 1
nodes: { session: [alice, bob], database: [db], warehouse: [] }
workload:
  - { at: 0ms, client: alice, op: update, args: { where: car, to: alice } }
  - { at: 30ms, client: bob, op: update, args: { where: car, to: bob } }
  - { at: 60ms, client: bob, op: update, args: { where: invoice, to: bob } }
  - { at: 90ms, client: bob, op: commit }
  - { at: 120ms, client: alice, op: update, args: { where: invoice, to: alice } }
  - { at: 150ms, client: alice, op: commit }
until: 400ms
expect:
  - violated: no-dirty-write
verdict:
  text: The uncommitted writes overwrite each other, so bob gets the car and alice gets the invoice.
notes:
  - at: { kind: deliver, type: Update, from: bob, to: db, nth: 1 }
    see: ch7/isolation#dirty-writes
    text: bob overwrites alice’s uncommitted write to “car”, because no row lock makes him wait.
  - at: { kind: deliver, type: Update, from: alice, to: db, nth: 2 }
    see: ch7/isolation#dirty-writes
    text: bob has committed both rows. alice now overwrites his “invoice”.
  - at: { kind: violation }
    see: ch7/isolation#dirty-writes
    text: The row “car” has bob’s write, and the row “invoice” has alice’s. No serial order gives this result.
