# Three requests reach one slow link, and only one can wait. queue-fills has a longer queue and more requests.
faultline: 1
title: "Queueing: one request passes, one waits, one is dropped"
about: Three requests reach a slow link within 6 ms, and its queue holds one request. The second request is delayed, and the third is dropped.
topics: [queueing delay, network congestion, packet loss]
model: round-trips
covers: [U8]
params: { timeout: 150ms, patience: 250ms }
seed: 1
nodes: { client: [alice, bob, carol], switch: [switch], server: [shop] }
network:
  latency: 5ms
  links: [ { from: switch, to: shop, queue: { capacity: 1, service: 20ms } } ]
workload:
  - { at: 0ms, client: alice, op: ask }
  - { at: 3ms, client: bob, op: ask }
  - { at: 6ms, client: carol, op: ask }
until: 300ms
expect:
  - event: { kind: lose, reason: queue-full, count: 1 }
  - event: { kind: return, status: ok, count: 2 }
  - holds: given-up-only-if-lost
verdict:
  at: { kind: lose, reason: queue-full }
  text: bob’s request fills the queue, so the switch drops carol’s request.
  remedy: false
notes:
  - at: { kind: lose, reason: queue-full }
    see: ch8/partitions-and-delays#network-congestion-and-queueing
    text: bob’s request fills the queue, so the switch drops carol’s request. She is not notified.
  - at: { kind: return, node: alice }
    see: ch8/partitions-and-delays#network-congestion-and-queueing
    text: The queue was empty, so alice’s round trip takes the minimum of 35 ms.
  - at: { kind: return, node: bob }
    see: ch8/partitions-and-delays#network-congestion-and-queueing
    text: bob’s round trip takes 52 ms, because his request waited behind alice’s.
