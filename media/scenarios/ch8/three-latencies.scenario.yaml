# The first three requests of seven-latencies.
faultline: 1
title: "Round-trip time: one request takes ten times as long"
about: alice sends three requests with a timeout of 100 ms, over a network with unbounded delay. Their round trips take 61, 309 and 32 ms.
topics: [unbounded delay, round-trip time, timeout]
model: round-trips
covers: [U8]
params: { timeout: 100ms, patience: 250ms }
seed: 38
nodes: { client: [alice], switch: 0, server: [shop] }
network:
  latency: { pareto: { scale: 10ms, shape: 0.9 } }
workload:
  - { at: 0ms, client: alice, op: ask }
  - { at: 200ms, client: alice, op: ask }
  - { at: 400ms, client: alice, op: ask }
until: 600ms
expect:
  - violated: given-up-only-if-lost
  - event: { kind: return, status: ok, count: 2 }
verdict:
  text: The delay has no upper bound, so alice times out although request 2 is only slow.
  result: a needless timeout
  highlight:
    phrase: request 2 is only slow
    events: [{ kind: deliver, type: Request, sent: 2 }]
notes:
  - at: { kind: return, status: unknown }
    see: ch8/partitions-and-delays#unbounded-delays
    text: Request 2 times out. It is only delayed, but alice can’t know that.
  - at: { kind: violation }
    see: ch8/partitions-and-delays#unbounded-delays
    text: The response arrives after 309 ms. alice has already timed out, so she ignores it.
