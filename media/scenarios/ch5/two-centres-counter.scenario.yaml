faultline: 1
extend: two-centres-count.scenario.yaml
title: "CRDT counter: concurrent increments add up"
about: The counter stores one number per leader, and each leader increments only its own number. A read returns the sum, so both likes count.
topics: [CRDT, write conflict, multi-leader replication]
covers: [R12]
params: { merge: counter }
expect:
  - holds: every-write-counts
  - holds: leaders-converge
  - event: { kind: return, name: get, result: 2, count: 1 }
verdict:
  at: { kind: return, name: get, result: 2 }
  text: Each leader increments only its own entry, so both concurrent increments count.
notes:
  - at: { kind: return, name: get }
    see: ch5/several-leaders#crdts
    text: "The read returns 2: one increment from the east plus one from the west."
