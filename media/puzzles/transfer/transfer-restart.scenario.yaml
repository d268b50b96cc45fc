faultline: 1
title: "Transaction ids: one teller makes three transfers"
about: A teller makes two transfers, restarts without its memory, and makes a third. No transfer may be confused with an earlier one.
model: ./transfer.puzzle.ts
answer: ./transfer.ts
seed: 4
workload:
  - { at: 0ms, client: alice, op: transfer, args: { amount: { uniform: [21, 49] } }, repeat: { count: 1, whenDone: 1 } }
  - { at: 1500ms, client: alice, op: transfer, args: { from: savings, to: checking, amount: { uniform: [2, 9] } }, repeat: { count: 1, whenDone: 1 } }
  - { at: 3500ms, client: alice, op: transfer, args: { amount: { uniform: [11, 19] } }, repeat: { count: 1, whenDone: 1 } }
  - { at: 5s, client: auditor, op: balances }
faults:
  - crash: { node: alice, at: 3s, restart: 3100ms }
until: 10s
limits: { events: 10000 }
explore: { faults: 1, only: [crash], nodes: [alice] }
expect:
  - event: { kind: return, status: ok, count: 4 }
  - holds: no-half-transfer
  - holds: audit-agrees
  - holds: makes-progress
