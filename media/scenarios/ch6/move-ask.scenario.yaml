faultline: 1
extend: move-redirect.scenario.yaml
title: "ASK redirect: only part of the slot has moved"
about: The keys “apples” and “pears” are in the same slot and move one at a time. node-1 still owns the slot, so it redirects only this one request for “apples”.
topics: [ASK redirect, slot migration, request routing, Redis Cluster]
covers: [P5]
params: { slots: 1, stock: 'apples=10, pears=3' }
workload:
  - { at: 0ms, client: node-1, op: move, args: { key: apples, to: node-2 } }
  - { at: 12ms, client: alice, op: add, args: { key: apples, amount: 5 } }
expect:
  - holds: nothing-lost
  - holds: served-once
  - event: { kind: send, type: Ask, count: 1 }
verdict:
  at: { kind: deliver, type: Ask }
  text: node-1 redirects only the request for the key that has moved, so the slot stays available during the migration.
notes:
  - at: { kind: send, type: Ask }
    see: ch6/request-routing#slot-migration
    text: “apples” has moved, but the migration of “pears” is not complete. node-1 responds with `Ask`, which applies to one request only.
  - at: { kind: deliver, type: Ask }
    see: ch6/request-routing#slot-migration
    text: alice retries on node-2 but doesn’t update her partition map. Requests for other keys of the slot must still go to node-1.
