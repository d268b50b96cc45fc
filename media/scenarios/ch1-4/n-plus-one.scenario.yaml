faultline: 1
title: "N+1 queries: one round trip for each item"
about: The server web reads the list of alice’s five orders, and then reads each order with its own query. Each query is fast, but the six queries take 125 ms in total.
topics: [N+1 queries]
model: isolation
covers: [F1]
params: { level: read-committed, rows: 'list=5 orders, order1=tea, order2=cups, order3=milk, order4=jam, order5=bread' }
seed: 1
nodes: { session: [web], database: [db], warehouse: [] }
workload:
  - { at: 0ms, client: web, op: read, args: { where: list } }
  - { at: 21ms, client: web, op: read, args: { where: order1 } }
  - { at: 42ms, client: web, op: read, args: { where: order2 } }
  - { at: 63ms, client: web, op: read, args: { where: order3 } }
  - { at: 84ms, client: web, op: read, args: { where: order4 } }
  - { at: 105ms, client: web, op: read, args: { where: order5 } }
until: 200ms
expect:
  - event: { kind: return, node: web, count: 6 }
verdict:
  at: { kind: return, nth: 6 }
  text: Each order needs its own query, so the page waits for six round trips.
  remedy: false
notes:
  - at: { kind: return, nth: 1 }
    see: ch1-4/response-time#n1-queries
    text: The first query returns the list. `web` now knows all five orders that it needs.
  - at: { kind: return, nth: 6 }
    see: ch1-4/response-time#n1-queries
    text: The last order arrives after 125 ms. Each further order would add one round trip of 20 ms.
