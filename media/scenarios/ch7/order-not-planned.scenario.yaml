faultline: 1
extend: order-coordinator-pauses.scenario.yaml
title: "Planning deadline: the sequencer rejects late transactions"
about: The sequencer is paused for 300 ms, but transactions must be planned within 200 ms. It rejects both transactions, so the clients can safely retry.
topics: [sequencer, deterministic transactions]
covers: [T8]
params: { giveUp: 200ms }
expect:
  - event: { kind: return, status: fail, count: 2 }
  - atEnd: { node: rome, state: { balance: 100, done: [] } }
verdict:
  at: { kind: send, type: TooLate }
  text: The sequencer rejects the late transactions before any shard runs them, so a retry is safe.
notes:
  - at: { kind: send, type: TooLate }
    see: ch7/distributed-sql#the-sequencer
    text: The deadline has passed, so the sequencer rejects the transaction. Only the sequencer can guarantee that it will never run.
