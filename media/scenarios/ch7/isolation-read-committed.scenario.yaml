faultline: 1
title: "Read committed: writes become visible at the commit"
about: At read committed, alice changes a price and a tax in one transaction. bob reads the previous price until she commits, and the new price after that.
topics: [read committed, dirty read]
model: isolation
covers: [T7]
params: { level: read-committed, rows: 'price=60, tax=6' }
seed: 1
nodes: { session: [alice, bob], database: [db], warehouse: [] }
workload:
  - { at: 0ms, client: alice, op: update, args: { where: price, to: '80' } }
  - { at: 10ms, client: bob, op: read, args: { where: price } }
  - { at: 30ms, client: alice, op: update, args: { where: tax, to: '8' } }
  - { at: 40ms, client: bob, op: commit }
  - { at: 60ms, client: alice, op: commit }
  - { at: 70ms, client: bob, op: read, args: { where: price } }
until: 300ms
expect:
  - holds: no-dirty-read
  - event: { kind: return, node: bob, result: '60', count: 1 }
  - event: { kind: return, node: bob, result: '80', count: 1 }
verdict:
  at: { kind: return, node: bob, result: '80' }
  text: bob reads only committed values, so he sees the new price only after alice commits.
  result: bob reads “80”
notes:
  - at: { kind: return, node: bob }
    see: ch7/isolation#dirty-reads
    text: alice has written 80 but has not committed, so bob reads the committed price of 60.
  - at: { kind: return, node: bob, result: '80' }
    see: ch7/isolation#dirty-reads
    text: alice has committed, so bob’s next read returns 80.
