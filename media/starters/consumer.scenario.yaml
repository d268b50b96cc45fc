faultline: 1
title: "Consumer: each message must be processed once"
model: ./consumer.ts
until: 2s
explore: # After each edit, a search tries these faults on every rule.
  faults: 1
  only: [crash, delay]
  nodes: [consumer] # These can crash.
  until: 300ms # No fault starts later.
notes:
  - see: ch7/files-and-crashes#idempotent-recovery
