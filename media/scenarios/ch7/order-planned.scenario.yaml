faultline: 1
extend: order-by-arrival.scenario.yaml
title: "Calvin: all shards execute in one planned order"
about: The bank doubles all balances while bob transfers 50, and a sequencer orders both transactions first. The shards follow that order without deadlocks or two-phase commit.
topics: [deterministic transactions, global order, sequencer, distributed SQL]
covers: [T8]
params: { order: planned }
expect:
  - holds: same-order
  - holds: sum-is-right
verdict:
  at: { kind: return, status: ok, nth: 2 }
  text: All shards execute the transactions in the planned order, so the result is serializable without two-phase commit.
notes:
  - at: { kind: send, type: Step }
    see: ch7/distributed-sql#deterministic-transactions
    text: The sequencer sends the same order to both shards. It doesn’t execute the transactions or read any data.
