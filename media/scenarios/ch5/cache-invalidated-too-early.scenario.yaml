faultline: 1
title: "Cache invalidation: a lagging replica refills stale data"
about: The invalidation reaches the west’s cache after 40 ms, but the write reaches the west’s database after 200 ms. A read in between refills the cache with the stale page.
topics: [cache invalidation, stale cache, multi-region replication]
model: cache-regions
covers: [R15]
params: { invalidate: by-web }
seed: 1
nodes: { web: [web-east, web-west], cache: [cache-east, cache-west], database: [db-east, db-west] }
regions: { east: [web-east, cache-east, db-east], west: [db-west, cache-west, web-west] }
network:
  latency: 1ms
  links:
    - { between: [east, west], latency: 40ms }
    - { from: db-east, to: db-west, latency: 200ms }
workload:
  - { at: 0ms, client: web-east, op: put, args: { key: page, value: wow! } }
  - { at: 100ms, client: web-west, op: get, args: { key: page } }
  - { at: 400ms, client: web-west, op: get, args: { key: page } }
until: 1s
expect:
  - violated: cache-catches-up
verdict:
  text: The invalidation arrives before the write, so a read refills the cache with the stale page.
notes:
  - at: { kind: deliver, type: Delete, node: cache-west }
    see: ch5/caches-in-two-regions#invalidation-and-replication-lag
    text: The west’s cache receives the invalidation, but the west’s database has not received the write yet.
  - at: { kind: send, type: Fill }
    see: ch5/caches-in-two-regions#invalidation-and-replication-lag
    text: The read missed the cache and queried the lagging database. The web server now fills the cache with the stale result.
  - at: { kind: send, type: Hit }
    see: ch5/caches-in-two-regions#invalidation-and-replication-lag
    text: The west’s database has the write now, but the cache still returns the stale page. It stays stale until the next write.
