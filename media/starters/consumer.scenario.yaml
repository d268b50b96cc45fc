faultline: 1
model: ./consumer.ts
until: 2s
explore: # After each edit, a search tries these faults on every invariant.
  faults: 1
  only: [crash, lose, delay, pause]
  nodes: all # Clients can crash too.
  startTimes: any # Operations start in every order.
  extendRun: true # The search goes past "until" for a late timer.
