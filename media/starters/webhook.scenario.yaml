faultline: 1
title: "Webhook: each payment must be credited once"
model: ./webhook.ts
workload:
  - { at: 0ms, client: provider, op: notify, args: { event: evt-1 } }
until: 2s
explore: # After each edit, a search tries these faults on every rule.
  faults: 1
  only: [lose, delay, duplicate, crash]
  until: 300ms # No fault starts later.
notes:
  - see: ch8/unreliable-networks#idempotency-keys
