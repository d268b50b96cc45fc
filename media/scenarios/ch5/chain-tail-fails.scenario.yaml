faultline: 1
extend: chain-tail-not-dead.scenario.yaml
title: "Tail failure: its predecessor becomes the new tail"
about: The tail of the chain crashes. The master makes the middle server the new tail, which then acknowledges writes and serves reads.
topics: [tail failure, chain replication]
covers: [R11]
faults:
  - crash: { node: tail, at: 100ms }
# Chain replication assumes reliable links, and a master that never removes a running server.
explore: { only: [duplicate, crash] }
expect:
  - linearizable: register
  - holds: acknowledged-survives
  - event: { kind: return, node: bob, result: tea, count: 1 }
verdict:
  at: { kind: return, node: bob, result: tea }
  text: The master makes the predecessor of the crashed tail the new tail, so writes and reads continue.
notes:
  - at: { kind: send, type: BecomeTail }
    see: ch5/chain-replication#failover-in-a-chain
    text: The master makes the middle server the new tail. This server has every update that the old tail had, so it can serve reads immediately.
