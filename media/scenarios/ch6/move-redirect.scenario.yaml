faultline: 1
extend: move-copy-then-switch.scenario.yaml
title: "Slot migration: the write waits and is redirected"
about: node-1 holds requests for “apples” while the key is in transit. When node-2 has acknowledged the key, node-1 redirects alice’s write.
topics: [slot migration, MOVED redirect, request routing, Redis Cluster]
covers: [P5]
params: { handover: redirect }
expect:
  - holds: nothing-lost
  - holds: served-once
  - holds: key-has-one-home
verdict:
  at: { kind: deliver, type: Moved }
  text: node-1 holds the write until the key has moved and then redirects it, so the write is not lost.
notes:
  - at: { kind: deliver, type: Add }
    see: ch6/request-routing#slot-migration
    text: node-1 has sent “apples” but has no acknowledgement yet. It holds alice’s write instead of applying it.
  - at: { kind: deliver, type: Moved }
    see: ch6/request-routing#slot-migration
    text: alice retries on node-2 with the same request ID.
