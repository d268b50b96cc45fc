# The shop processes the request, but the network delays its reply beyond the timeout.
faultline: 1
title: "Late reply: it arrives after the retry’s reply"
about: The network delays the first reply by 150 ms. alice times out and retries, so she is charged twice and gets two replies.
topics: [delayed response, retry, unreliable network, partial failure]
model: request-reply
covers: [U1]
params: { timeout: 100ms, retries: 1, work: 20ms }
seed: 1
nodes: { client: [alice], server: [shop] }
network:
  latency: 10ms
workload:
  - { at: 0ms, client: alice, op: charge, args: { amount: 10 } }
faults:
  - delay: { type: Reply, from: shop, to: alice, nth: 1, by: 150ms }
until: 1s
expect:
  - event: { kind: lose, count: 0 }
  - event: { kind: deliver, node: alice, count: 2 }
  - event: { kind: deliver, node: alice, ignored: no longer waiting, count: 1 }
  - violated: charged-at-most-once
verdict:
  text: The reply is delayed beyond the timeout, so alice retries and is charged twice.
notes:
  - at: { kind: timer, name: timeout }
    see: ch8/unreliable-networks#late-reply
    text: alice times out and retries. The first reply is not lost, but still in the network.
  - at: { kind: violation }
    see: ch8/unreliable-networks#late-reply
    text: The shop treats the retry as a new order, and charges alice again.
  - at: { kind: deliver, node: alice, nth: 1 }
    see: ch8/unreliable-networks#late-reply
    text: The reply to the retry arrives before the reply to the first attempt.
  - at: { kind: deliver, node: alice, nth: 2 }
    see: ch8/unreliable-networks#late-reply
    text: The first reply arrives late. alice is no longer waiting for it, so she ignores it.
