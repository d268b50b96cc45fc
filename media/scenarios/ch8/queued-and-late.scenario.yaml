# The request arrives, waits behind two others, and is processed after the timeout.
faultline: 1
title: "Queueing delay: a timeout without any fault"
about: The shop processes one request at a time, and alice’s request waits behind two others. She times out and retries, so she is charged twice.
topics: [queueing delay, delayed request, retry, partial failure]
model: request-reply
covers: [U1]
params: { timeout: 100ms, retries: 1, work: 35ms }
seed: 1
nodes: { client: [alice, bob, carol], server: [shop] }
network:
  latency: 10ms
workload:
  - { at: 0ms, client: bob, op: charge, args: { amount: 30 } }
  - { at: 1ms, client: carol, op: charge, args: { amount: 20 } }
  - { at: 2ms, client: alice, op: charge, args: { amount: 10 } }
until: 1s
expect:
  - event: { kind: lose, count: 0 }
  - event: { kind: deliver, node: alice, ignored: no longer waiting, count: 1 }
  - violated: charged-at-most-once
verdict:
  text: alice’s request waits in the queue until she retries, so the shop charges her twice.
notes:
  - at: { kind: deliver, type: Charge, from: alice, nth: 1 }
    see: ch8/unreliable-networks#queueing-delay
    text: alice’s request waits in the queue behind the requests of bob and carol. Nothing has failed.
  - at: { kind: timer, node: alice, name: timeout }
    see: ch8/unreliable-networks#unknown-outcome
    text: alice times out and retries, while the shop is processing her first request.
  - at: { kind: violation }
    see: ch8/unreliable-networks#idempotency-keys
    text: The retry has waited in the same queue. The shop processes it too, and charges alice twice.
