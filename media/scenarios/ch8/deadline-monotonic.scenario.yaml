# The shop compares a reading of the client's monotonic clock with its own. That works by chance, until alice's
# process restarts and her clock starts from zero.
faultline: 1
title: "Deadline as a clock reading: a new request is rejected"
about: Each request carries its deadline as a reading of the client’s monotonic clock. After alice restarts, the shop rejects her new request as expired.
topics: [deadline propagation, monotonic clock]
model: deadlines
covers: [U9]
params: { deadline: monotonic, budget: 500ms, work: 100ms }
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
  - violated: refused-only-if-expired
  - event: { kind: return, status: ok, count: 2 }
  - event: { kind: return, node: alice, status: fail, count: 1 }
verdict:
  text: The shop compares readings of two monotonic clocks, so it rejects a new request as expired.
notes:
  - at: { kind: clock, node: shop, nth: 1 }
    see: ch8/clocks#deadline-propagation
    text: The shop compares the deadline with its own monotonic clock. This works only because both clocks started together.
  - at: { kind: restart }
    see: ch8/clocks#deadline-propagation
    text: alice’s process restarts, and her monotonic clock starts from zero.
  - at: { kind: clock, node: alice, nth: 2 }
    see: ch8/clocks#deadline-propagation
    text: alice’s clock shows 2 s. She adds her timeout of 500 ms and sends 2.5 s as the deadline.
  - at: { kind: violation }
    see: ch8/clocks#deadline-propagation
    text: The shop’s clock shows 5 s, so it rejects the request as expired. The request is only 10 ms old.
