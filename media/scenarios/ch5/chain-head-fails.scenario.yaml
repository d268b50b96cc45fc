faultline: 1
extend: chain-head-answers.scenario.yaml
title: "Head failure: the client retries at the new head"
about: The head of the chain crashes before it forwards a write. The write was not acknowledged, so alice retries it at the new head.
topics: [head failure, chain replication]
covers: [R11]
params: { answers: tail }
# Chain replication assumes reliable links, and a master that never removes a running server.
explore: { only: [duplicate, crash] }
expect:
  - linearizable: register
  - holds: acknowledged-survives
  - holds: done-once
  - event: { kind: return, name: write, status: ok, count: 1 }
verdict:
  at: { kind: return, name: write, status: ok }
  text: The crashed head had not acknowledged the write, so alice retries it at the new head and nothing is lost.
  result: alice gets the acknowledgement for “tea”
notes:
  - at: { kind: send, type: BecomeHead }
    see: ch5/chain-replication#failover-in-a-chain
    text: The head has not responded for 500 ms. The master removes it from the chain and makes the middle server the new head.
