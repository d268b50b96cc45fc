faultline: 1
title: "Multi-region replication: an author misses their write"
about: A user in the west writes a comment to the leader in the east, and reloads the page. The read goes to the west’s database, which receives the write only after 200 ms.
topics: [multi-region replication, read-after-write consistency]
model: cache-regions
covers: [R15, R8]
params: { invalidate: by-stream, marker: false }
seed: 1
nodes: { web: [web-east, web-west], cache: [cache-east, cache-west], database: [db-east, db-west] }
regions: { east: [web-east, cache-east, db-east], west: [db-west, cache-west, web-west] }
network:
  latency: 1ms
  links:
    - { between: [east, west], latency: 40ms }
    - { from: db-east, to: db-west, latency: 200ms }
workload:
  - { at: 0ms, client: web-west, op: put, args: { key: page, value: wow! } }
  - { after: { kind: return, node: web-west }, wait: 10ms, client: web-west, op: get, args: { key: page } }
until: 1s
expect:
  - violated: reads-own-write
  - holds: cache-catches-up
verdict:
  text: The read goes to the lagging database in the west, so the author misses their own comment.
notes:
  - at: { kind: return, node: web-west, name: put }
    see: ch5/caches-in-two-regions#remote-markers
    text: The leader in the east has acknowledged the write. Replication to the west takes 200 ms.
  - at: { kind: violation }
    see: ch5/caches-in-two-regions#remote-markers
    text: The leader has stored the comment, but the west’s database has not received it. The author reads a stale page.
