# The same requests and restart as in deadline-monotonic. The shop counts the remaining time on its own clock.
faultline: 1
title: "Deadline as a duration: it survives a restart"
about: Each request carries the remaining time, as in gRPC. The shop never compares two clocks, so alice’s restart has no effect.
topics: [deadline propagation, monotonic clock]
model: deadlines
covers: [U9]
params: { deadline: remaining, budget: 500ms, work: 100ms }
seed: 1
nodes: { client: [alice, bob], server: [shop] }
network:
  latency: 10ms
workload:
  - { at: 1s, client: alice, op: ask }
  - { at: 4s, client: bob, op: ask }
  - { at: 5s, client: alice, op: ask }
faults:
  - crash: { node: alice, at: 2s, restart: 3s }
until: 6s
expect:
  - holds: refused-only-if-expired
  - holds: no-expired-work
  - event: { kind: return, status: ok, count: 3 }
verdict:
  at: { kind: return, node: alice, status: ok, nth: 2 }
  text: The request carries a duration, so the shop never compares readings of two different clocks.
notes:
  - at: { kind: deliver, node: shop, nth: 1 }
    see: ch8/clocks#deadline-propagation
    text: The request carries a duration of 500 ms. A duration means the same on every clock.
  - at: { kind: return, node: alice, nth: 2 }
    see: ch8/clocks#deadline-propagation
    text: alice’s monotonic clock has restarted from zero, but her request still succeeds.
