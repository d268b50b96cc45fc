faultline: 1
title: "Thundering herd: every cache miss queries the database"
about: A write invalidates a popular key, and three web servers read it concurrently. All three miss the cache and send the same query to the database.
topics: [thundering herd]
model: cache-regions
covers: [R15]
params: { invalidate: by-stream, lease: false }
seed: 1
nodes: { web: [web-1, web-2, web-3], cache: [cache], database: [db] }
network: { latency: 1ms }
workload:
  - { at: 0ms, client: web-1, op: put, args: { key: news, value: goal! } }
  - { at: 10ms, client: web-1, op: get, args: { key: news } }
  - { at: 10ms, client: web-2, op: get, args: { key: news } }
  - { at: 10ms, client: web-3, op: get, args: { key: news } }
until: 100ms
expect:
  - violated: one-database-read
verdict:
  text: All three web servers miss the cache, so each sends the same query to the database.
notes:
  - at: { kind: deliver, type: Get, from: web-1, to: cache }
    see: ch5/caches-in-two-regions#thundering-herd
    text: The write has invalidated the key, so every reader misses the cache until one of them fills it.
  - at: { kind: violation }
    see: ch5/caches-in-two-regions#thundering-herd
    text: Several web servers send the same query concurrently. With thousands of readers, these queries can overload the database.
