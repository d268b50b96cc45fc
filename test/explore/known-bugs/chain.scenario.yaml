faultline: 1
title: Chain replication with two writes and three reads
model: ./chain.ts
workload:
  - { at: 100ms, client: alice, op: write, args: { value: 1 } }
  - { at: 400ms, client: bob, op: read }
  - { at: 700ms, client: bob, op: write, args: { value: 2 } }
  - { at: 1200ms, client: alice, op: read }
  - { at: 1500ms, client: bob, op: read }
until: 2s
expect:
  - linearizable: register
