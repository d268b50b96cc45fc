faultline: 1
extend: two-centres-last-write.scenario.yaml
title: "CRDT set: concurrent additions merge without loss"
about: The cart is a replicated set, so the leaders replicate “add milk” and “add eggs” instead of whole carts. The operations commute, and both leaders end up with both items.
topics: [CRDT, write conflict, multi-leader replication]
covers: [R12]
params: { merge: set }
expect:
  - holds: every-write-counts
  - holds: leaders-converge
  - event: { kind: return, name: get, result: [milk, eggs], count: 1 }
verdict:
  at: { kind: return, name: get, result: [milk, eggs] }
  text: The two additions commute, so the merged cart has both items.
notes:
  - at: { kind: return, node: alice, nth: 2 }
    see: ch5/several-leaders#crdts
    text: The cart contains milk and eggs. The set merged the concurrent writes without application code.
