faultline: 1
extend: chain-gap-not-filled.scenario.yaml
title: "Middle server failure: the head resends the lost update"
about: The middle server of the chain crashes with an update. The head keeps each update until the tail has applied it, so the head can resend it.
topics: [middle server failure, chain replication]
covers: [R11]
params: { resend: true }
expect:
  - linearizable: register
  - holds: acknowledged-survives
  - event: { kind: return, name: write, status: ok, count: 2 }
verdict:
  at: { kind: return, name: write, status: ok }
  text: The head has kept the unacknowledged update, so it resends the update after the middle server crashes.
  result: alice gets the acknowledgement for “tea”
notes:
  - at: { kind: send, type: NewPredecessor }
    see: ch5/chain-replication#failover-in-a-chain
    text: The master connects the tail to the head. The tail reports its last update, and then the head resends all later updates.
