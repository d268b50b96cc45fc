faultline: 1
title: "Dirty read: bob sees an uncommitted price"
about: Without isolation, alice sets a price to 101 by mistake and then aborts. bob reads the price before the abort.
topics: [dirty read, read uncommitted]
model: isolation
covers: [T7]
params: { level: none, rows: 'price=10' }
seed: 1
nodes: { session: [alice, bob], database: [db], warehouse: [] }
workload:
  - { at: 0ms, client: alice, op: update, args: { where: price, to: '101' } }
  - { at: 30ms, client: bob, op: read, args: { where: price } }
  - { at: 60ms, client: alice, op: abort }
  - { at: 90ms, client: bob, op: read, args: { where: price } }
  - { at: 120ms, client: bob, op: commit }
until: 300ms
expect:
  - violated: no-dirty-read
verdict:
  text: bob reads alice’s uncommitted write, so he sees a price that she then rolls back.
notes:
  - at: { kind: deliver, type: Update, from: alice, to: db }
    see: ch7/isolation#dirty-reads
    text: alice changes the price but has not committed. Without isolation, the database overwrites the old value.
  - at: { kind: violation }
    see: ch7/isolation#dirty-reads
    text: bob reads 101, which alice has not committed. She will abort, so this price is never valid.
