faultline: 1
extend: uncertainty-restart.scenario.yaml
title: "Distributed transaction: two keys commit at one timestamp"
about: alice atomically writes a post on tokyo and its likes on berlin. bob’s read waits for an intent, restarts, and returns both new values.
topics: [distributed transaction, write intent, CockroachDB, distributed SQL]
covers: [T8]
workload:
  - { at: 100ms, client: alice, op: write-together, args: { values: 'post=moved to Rome, likes=1' } }
  - { at: 108ms, client: bob, op: read, args: { keys: 'likes, post' } }
expect:
  - holds: no-stale-read
  - holds: one-moment
  - event: { kind: return, name: read, status: ok, count: 1 }
verdict:
  at: { kind: return, name: read, status: ok }
  text: Both keys commit at one timestamp, so bob’s read sees both writes together.
notes:
  - at: { kind: send, type: Finish }
    see: ch7/distributed-sql#write-intents
    text: tokyo has committed the transaction. bob’s read waits on berlin until this message resolves the intent.
