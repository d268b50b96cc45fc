faultline: 1
extend: cache-invalidated-by-stream.scenario.yaml
title: "Stale set: a paused web server caches a stale page"
about: The west’s web server reads the page from its database and is then paused. The invalidation arrives during the pause, and the web server fills the cache with the stale page afterwards.
topics: [stale cache, cache invalidation]
covers: [R15]
workload:
  - { at: 0ms, client: web-east, op: put, args: { key: page, value: wow! } }
  - { at: 196ms, client: web-west, op: get, args: { key: page } }
  - { at: 400ms, client: web-west, op: get, args: { key: page } }
faults:
  - pause: { node: web-west, at: 199500us, for: 100ms }
expect:
  - violated: cache-catches-up
verdict:
  text: The paused web server fills the cache after the invalidation, so the stale page stays cached.
notes:
  - at: { kind: deliver, type: Delete, node: cache-west }
    see: ch5/caches-in-two-regions#leases
    text: The cache has no entry for the page yet, so the invalidation has no effect.
  - at: { kind: send, type: Fill }
    see: ch5/caches-in-two-regions#leases
    text: The web server resumes and fills the cache with the page that it read before the write. No further invalidation follows.
