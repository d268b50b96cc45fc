# Here the request is lost. In shop-down the server has crashed, and in reply-lost the reply is lost.
# "What a node can see" compares alice's view of the three runs.
faultline: 1
title: "Partial failure: three indistinguishable failures"
about: "Three runs have different faults: a lost request, a crashed server and a lost reply. alice observes exactly the same events in all three."
topics: [indistinguishable failures, unknown outcome, partial failure]
model: request-reply
covers: [U2]
params: { timeout: 100ms, retries: 1, work: 20ms }
seed: 1
nodes: { client: [alice], server: [shop] }
network:
  latency: 10ms
workload:
  - { at: 0ms, client: alice, op: charge, args: { amount: 10 } }
faults:
  - lose: { type: Charge, from: alice, to: shop, nth: 1 }
compare: { node: alice, with: [shop-down, reply-lost] }
until: 1s
expect:
  - event: { kind: lose, type: Charge, count: 1 }
  - event: { kind: return, status: ok, count: 1 }
  - holds: charged-at-most-once
panels:
  main: true
  runs:
    node: alice
    title: The request is lost
    others:
      - { title: The shop is down, faults: [{ crash: { node: shop, at: 5ms, restart: 80ms } }] }
      - { title: The reply is lost, faults: [{ lose: { type: Reply, nth: 1 } }] }
verdict:
  at: { kind: timer, name: timeout }
  text: All three faults cause the same timeout, so alice can’t tell whether she was charged.
  result: the outcome is unknown in each run
  remedy: false
  highlight:
    phrase: the same timeout
    figure: [{ text: times out }]
notes:
  - at: { kind: lose, type: Charge }
    see: ch8/unreliable-networks#partial-failure
    text: "In run (a), the network loses the request. In run (b), the shop crashes. Nothing notifies alice of either fault. Such a *partial failure* is *nondeterministic*: the same request may succeed or fail."
    highlight:
      phrase: the network loses the request
      figure: [{ panel: 1, text: Charge 10 }, { panel: 2, text: crashes }]
  - at: { kind: timer, name: timeout }
    see: ch8/unreliable-networks#indistinguishable-failures
    text: "In run (c), the shop has charged alice, but its reply is lost. She sees only her own events: the same timeout in all three runs."
    highlight:
      phrase: the same timeout
      figure: [{ text: times out }]
  - at: { kind: deliver, type: Charge }
    see: ch8/unreliable-networks#indistinguishable-failures
    text: "The retry arrives. Other faults also cause the same timeout: a request that waits in a queue, a paused shop, and a late reply."
    highlight:
      phrase: The retry arrives
  - at: { kind: send, type: Reply }
    see: ch8/unreliable-networks#indistinguishable-failures
    text: The retry is necessary in runs (a) and (b). In run (c), it charges alice twice, and she gets the same reply.
    highlight:
      phrase: it charges alice twice
      figure: [{ panel: 3, text: records charge }]
