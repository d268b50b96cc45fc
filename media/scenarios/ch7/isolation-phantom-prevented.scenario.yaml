faultline: 1
extend: isolation-phantom.scenario.yaml
title: "Phantom prevented: a snapshot hides the new row"
about: With snapshot isolation, alice searches twice for bookings at noon. bob inserts one between the searches, but her snapshot doesn’t include it.
topics: [phantom, snapshot isolation]
covers: [T7]
params: { level: snapshot }
expect:
  - holds: no-phantom
verdict:
  at: { kind: return, node: alice, nth: 2 }
  text: Both searches read the same snapshot, so alice doesn’t see the row that bob inserts between them.
  result: alice finds no row
notes:
  - at: { kind: return, node: alice, nth: 2 }
    see: ch7/isolation#phantoms
    text: alice’s second search is empty too. Her reads are consistent, but a booking based on them could still cause write skew.
