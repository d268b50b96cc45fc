faultline: 1
extend: order-planned.scenario.yaml
title: "Sequencer pause: all transactions wait"
about: The sequencer is paused for 300 ms. No transaction gets a position in the order, so both shards are idle until it resumes.
topics: [sequencer, deterministic transactions]
covers: [T8]
faults:
  - pause: { node: plan, at: 10ms, for: 300ms }
until: 500ms
expect:
  - holds: same-order
  - holds: sum-is-right
verdict:
  at: { kind: resume, node: plan }
  text: Each transaction needs a position from the sequencer, so none can start while the sequencer is paused.
  remedy: false
notes:
  - at: { kind: resume }
    see: ch7/distributed-sql#the-sequencer
    text: The sequencer resumes and plans the waiting transactions. Calvin and YDB replicate it to avoid long outages.
