faultline: 1
extend: order-planned.scenario.yaml
title: "Deterministic transactions: a client crash blocks nothing"
about: bob crashes immediately after he asks the sequencer to plan his transfer. The shards already have the transaction, so they execute it without him.
topics: [deterministic transactions]
covers: [T8]
faults:
  - crash: { node: bob, after: { kind: send, node: bob, type: Plan } }
expect:
  - holds: sum-is-right
  - holds: no-deadlock
  - atEnd: { node: oslo, state: { done: [1, 2] } }
verdict:
  at: { kind: state, node: oslo, set: { done: [1, 2] } }
  text: The shards have the planned transaction, so they execute it although its client has crashed.
  result: oslo executes the transaction “transfer”
notes:
  - at: { kind: crash }
    see: ch7/distributed-sql#deterministic-transactions
    text: bob crashes, but the shards don’t need him to finish. A crashed two-phase commit coordinator could leave them in doubt.
