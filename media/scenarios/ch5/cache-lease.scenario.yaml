faultline: 1
extend: cache-late-fill.scenario.yaml
title: "Cache lease: a stale fill is rejected"
about: A web server gets a lease on a cache miss, reads the page, and is paused. An invalidation revokes the lease, so the cache rejects the late fill.
topics: [cache lease, stale cache]
covers: [R15]
params: { lease: true }
expect:
  - holds: cache-catches-up
verdict:
  at: { kind: deliver, type: Fill, ignored: lease void }
  text: The invalidation has revoked the lease, so the cache rejects the stale fill.
notes:
  - at: { kind: deliver, type: Delete, node: cache-west }
    see: ch5/caches-in-two-regions#leases
    text: The cache has no entry to delete, but the invalidation revokes the lease of the paused web server.
  - at: { kind: deliver, type: Fill }
    see: ch5/caches-in-two-regions#leases
    text: The lease is no longer valid, so the cache rejects the stale page. The next read queries the database again.
