faultline: 1
title: "Outbox: each stored order must be shipped once"
model: ./outbox.ts
workload:
  - { at: 0ms, client: orders, op: place, args: { id: order-1 } }
network: { latency: 5ms }
until: 2s
explore: # After each edit, a search tries these faults on every rule.
  faults: 1
  only: [crash, lose, delay]
  nodes: [orders, database, shipping] # These can crash.
  until: 300ms # No fault starts later.
notes:
  - see: ch7/atomic-commit#transactional-outbox
