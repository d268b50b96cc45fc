faultline: 1
model: ./outbox.ts
workload:
  - { at: 0ms, client: orders, op: place, args: { id: order-1 } }
network: { latency: 5ms }
until: 2s
explore: # After each edit, a search tries these faults on every invariant.
  faults: 1
  only: [crash, lose, delay, duplicate]
  nodes: all # Clients can crash too.
  startTimes: any # Operations start in every order.
  extendRun: true # The search goes past "until" for a late timer.
