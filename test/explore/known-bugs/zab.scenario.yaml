faultline: 1
title: Zab with three writes and two reads
model: ./zab.ts
workload:
  - { at: 450ms, client: alice, op: write, args: { value: 1 } }
  - { at: 750ms, client: bob, op: write, args: { value: 2 } }
  - { at: 1050ms, client: alice, op: read }
  - { at: 1350ms, client: alice, op: write, args: { value: 3 } }
  - { at: 1650ms, client: bob, op: read }
until: 2s
expect:
  - holds: total-order
  - linearizable: register
