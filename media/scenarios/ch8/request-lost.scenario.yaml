# The first request never arrives. Until the timeout, alice observes the same as in shop-down and reply-lost.
faultline: 1
title: "Lost request: the retry succeeds"
about: alice retries after a timeout of 100 ms. Her first request is lost, so the retry charges her exactly once.
topics: [packet loss, retry, unreliable network, partial failure]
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
  - lose: { type: Charge, from: alice, to: shop, nth: 1 }
until: 1s
expect:
  - event: { kind: lose, type: Charge, count: 1 }
  - event: { kind: return, status: ok, count: 1 }
  - holds: charged-at-most-once
  - holds: ledger-non-negative
verdict:
  at: { kind: return, status: ok }
  text: The first request never arrived, so the retry charges alice exactly once.
notes:
  - at: { kind: lose, type: Charge, nth: 1 }
    see: ch8/unreliable-networks#lost-request
    text: The network loses the request, so the shop never receives it.
  - at: { kind: timer, name: timeout }
    see: ch8/unreliable-networks#unknown-outcome
    text: The request times out. alice knows only that no reply has arrived, so she retries.
