faultline: 1
title: "Siblings merged by union: removed items come back"
about: alice and bob concurrently delete different items from a shopping cart, in two data centres. The next write merges the siblings by their union, so both deleted items come back.
topics: [shopping cart, siblings, write conflict, multi-leader replication]
model: multi-leader
covers: [R12]
params: { merge: siblings }
seed: 1
nodes: { client: [alice, bob], leader: [east, west] }
network:
  latency: 5ms
  links: [{ between: [east, west], latency: 20ms }]
workload:
  - { at: 0ms, client: alice, op: add, args: { key: cart, value: tea } }
  - { at: 15ms, client: alice, op: add, args: { key: cart, value: jam } }
  - { at: 50ms, client: alice, op: remove, args: { key: cart, value: tea } }
  - { at: 50ms, client: bob, op: remove, args: { key: cart, value: jam } }
  - { at: 90ms, client: alice, op: add, args: { key: cart, value: rice } }
  - { at: 105ms, client: alice, op: get, args: { key: cart } }
until: 200ms
expect:
  - holds: leaders-converge
  - event: { kind: return, name: get, result: [jam, tea, rice] }
verdict:
  at: { kind: return, name: get }
  text: Each sibling still has the item that the other removed, so their union restores “tea” and “jam”.
  result: alice reads “jam, tea, rice”
  remedy: false
notes:
  - at: { kind: deliver, type: Update, from: west }
    see: ch5/several-leaders#crdts
    text: The removals are concurrent, so east keeps the siblings “jam” and “tea”. Neither sibling records a removal.
  - at: { kind: deliver, type: Add, nth: 3 }
    see: ch5/several-leaders#crdts
    text: east adds “rice” to the union of the siblings, so both removed items return. A CRDT set prevents this with tombstones.
