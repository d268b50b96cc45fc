faultline: 1
extend: move-answer-lost.scenario.yaml
title: "Slot migration with request IDs: a retry is deduplicated"
about: node-1 stores the ID of each applied request, and these IDs migrate with the key. node-2 recognizes alice’s retry and doesn’t apply it again.
topics: [deduplication during migration, slot migration, idempotency]
covers: [P5]
params: { ids: true }
expect:
  - holds: served-once
  - holds: nothing-lost
verdict:
  at: { kind: return, name: add, status: ok }
  text: The request ID migrates with the key, so node-2 recognizes the retry and doesn’t apply it again.
  result: alice gets the total 15
notes:
  - at: { kind: deliver, type: Keys }
    see: ch6/request-routing#deduplication-during-a-migration
    text: node-2 receives the value 15 together with the ID of alice’s request.
  - at: { kind: return, name: add }
    see: ch6/request-routing#deduplication-during-a-migration
    text: node-2 has recognized the request ID and returned the stored response, 15.
