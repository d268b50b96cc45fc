faultline: 1
title: "Clock skew: a read misses a completed write"
about: berlin’s clock is 20 ms behind, and uncertainty restarts are off. alice writes a post and calls bob, but his read gets an earlier timestamp and misses the post.
topics: [clock skew, distributed SQL, stale read]
model: uncertainty
covers: [T8]
params: { restart: false, enforce: false }
seed: 1
nodes: { client: [alice, bob], node: [tokyo, berlin] }
network: { latency: 5ms }
clocks: { berlin: { offset: -20ms } }
workload:
  - { at: 100ms, client: alice, op: write, args: { key: post, value: moved to Rome } }
  - { after: { kind: return, node: alice, name: write }, client: alice, op: call, args: { who: bob, says: have a look } }
  - { after: { kind: deliver, node: bob, type: Call }, client: bob, op: read, args: { keys: 'likes, post' } }
until: 300ms
expect:
  - violated: no-stale-read
  - holds: one-moment
verdict:
  text: berlin’s clock is behind, so bob’s read gets an earlier timestamp and misses alice’s post.
notes:
  - at: { kind: send, type: Get }
    see: ch7/distributed-sql#clock-skew-and-stale-reads
    text: berlin’s clock gives the read the timestamp 100 ms. The post has the timestamp 105 ms, so the read won’t see it.
  - at: { kind: violation }
    see: ch7/distributed-sql#clock-skew-and-stale-reads
    text: bob’s read began after alice’s write completed, but it returned no post. The clock skew has reversed their order.
