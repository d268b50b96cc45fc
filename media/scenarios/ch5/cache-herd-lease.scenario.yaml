faultline: 1
extend: cache-herd.scenario.yaml
title: "Cache lease: only one reader queries the database"
about: A write invalidates a popular key, and three web servers read it concurrently. The cache gives one of them a lease, and the others retry after 10 ms.
topics: [cache lease, thundering herd]
covers: [R15]
params: { lease: true }
expect:
  - holds: one-database-read
verdict:
  at: { kind: send, type: Wait }
  text: Only the holder of the lease queries the database. The other web servers wait and then read the cache.
  result: the cache tells web-2 to wait, because the lease is taken
notes:
  - at: { kind: send, type: Select }
    see: ch5/caches-in-two-regions#thundering-herd
    text: Only the web server that holds the lease queries the database.
  - at: { kind: send, type: Wait }
    see: ch5/caches-in-two-regions#thundering-herd
    text: Another web server holds the lease, so the cache tells this reader to retry later.
