faultline: 1
extend: accord-replica-down.scenario.yaml
title: "Accord catch-up: a restarted replica fetches missed writes"
about: rome is down while a write commits. After its restart, rome fetches the missing transaction from the other replicas and applies it.
topics: [Accord]
covers: [R17]
faults:
  - crash: { node: rome, at: 5ms, restart: 200ms }
expect:
  - event: { kind: return, status: ok, count: 1 }
  - atEnd: { node: rome, state: { values: { seat 12: ann } } }
verdict:
  at: { kind: deliver, type: Fetched }
  text: rome fetches the transaction that it missed while it was down, so it has the same data again.
  result: rome has the missed transaction
notes:
  - at: { kind: deliver, type: Fetched }
    see: ch5/accord#recovery-after-a-coordinator-crash
    text: rome receives the missed write with its timestamp and dependencies. It applies the write in the same order as the other replicas.
