faultline: 1
extend: n-plus-one.scenario.yaml
title: "N+1 queries avoided: one batch query reads all items"
about: The server web reads the list of alice’s five orders, and then reads all five with one query. The two queries take 41 ms in total.
topics: [N+1 queries]
covers: [F1]
workload:
  - { at: 0ms, client: web, op: read, args: { where: list } }
  - { at: 21ms, client: web, op: read, args: { where: 'order1, order2, order3, order4, order5' } }
expect:
  - event: { kind: return, node: web, count: 2 }
verdict:
  at: { kind: return, nth: 2 }
  text: One query reads all orders, so the page waits for only two round trips.
notes:
  - at: { kind: return, nth: 2 }
    see: ch1-4/response-time#n1-queries
    text: All five orders arrive after 41 ms. The number of round trips no longer depends on the number of orders.
