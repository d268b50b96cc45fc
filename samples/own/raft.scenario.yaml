faultline: 1
title: "Raft: three servers replicate a register"
model: ./raft.ts
workload:
  - { at: 400ms, client: alice, op: write, args: { value: 1 } }
  - { at: 800ms, client: bob, op: write, args: { value: 2 } }
  - { at: 1200ms, client: alice, op: read }
until: 1500ms
explore: {} # After each edit, a search looks for faults that break an expectation.
expect:
  - holds: one-leader-per-term
  - holds: committed-entries-never-change
  - holds: leaders-have-committed-entries
  - linearizable: register
