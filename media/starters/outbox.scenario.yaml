faultline: 1
title: "Outbox: each stored order must be shipped once"
model: ./outbox.ts
workload:
  - { at: 0ms, client: orders, op: place, args: { id: order-1 } }
until: 2s
explore: # After each edit, a search tries these faults on every rule.
  faults: 1
  only: [crash, lose, delay, duplicate]
  nodes: [orders, shipping] # The services that can crash.
  until: 300ms # No fault starts later.
notes:
  - see: ch7/atomic-commit
