faultline: 1
extend: cache-invalidated-too-early.scenario.yaml
title: "Log-based invalidation: the cache follows its database"
about: Each database invalidates the cache of its region after it has applied a write. A stale page can be cached only until the write has been replicated.
topics: [cache invalidation, multi-region replication]
covers: [R15]
params: { invalidate: by-stream }
# An invalidation is sent only once, and without a lease a late or repeated fill stores a stale page.
explore: { only: [crash] }
expect:
  - holds: cache-catches-up
verdict:
  at: { kind: return, node: web-west, nth: 2 }
  text: The cache is invalidated after its database has applied the write, so the stale page doesn’t stay cached.
notes:
  - at: { kind: deliver, type: Replicate }
    see: ch5/caches-in-two-regions#invalidation-and-replication-lag
    text: The west’s database applies the write first, and then invalidates the page in its cache.
  - at: { kind: return, node: web-west, nth: 2 }
    see: ch5/caches-in-two-regions#invalidation-and-replication-lag
    text: The read returns the new page. The page was stale only for the 200 ms of replication lag.
