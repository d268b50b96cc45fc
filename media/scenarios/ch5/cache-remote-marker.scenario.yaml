faultline: 1
extend: cache-own-comment.scenario.yaml
title: "Remote marker: the author reads from the leader"
about: Before it writes to the east, the web server sets a marker for the key in the west’s cache. While the marker exists, reads of that key go to the leader.
topics: [remote marker, multi-region replication, read-after-write consistency]
covers: [R15, R8]
params: { marker: true }
# A crash of the cache loses the marker. Without leases, two faults can still leave a stale page in the cache.
explore: { faults: 1, only: [lose, delay, duplicate, pause, partition] }
expect:
  - holds: reads-own-write
  - holds: cache-catches-up
verdict:
  at: { kind: send, type: Select }
  text: The marker sends the read to the leader, so the author sees the new value.
notes:
  - at: { kind: send, type: Mark }
    see: ch5/caches-in-two-regions#remote-markers
    text: The web server sets a remote marker, which records that the west’s copy of this key is about to be stale.
  - at: { kind: send, type: Select }
    see: ch5/caches-in-two-regions#remote-markers
    text: The key has a marker, so the query goes to the leader in the east. It takes about 80 ms longer, but returns the comment.
  - at: { kind: deliver, type: Delete, node: cache-west, nth: 2 }
    see: ch5/caches-in-two-regions#remote-markers
    text: The write has been replicated to the west. The database’s invalidation removes the marker.
