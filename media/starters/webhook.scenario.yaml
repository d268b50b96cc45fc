faultline: 1
model: ./webhook.ts
workload:
  - { at: 0ms, client: provider, op: notify, args: { event: evt-1 } }
until: 2s
explore: # After each edit, a search tries these faults on every invariant.
  faults: 1
  only: [lose, delay, duplicate, crash]
  nodes: all # Clients can crash too.
  startTimes: any # Operations start in every order.
  extendRun: true # The search goes past "until" for a late timer.
