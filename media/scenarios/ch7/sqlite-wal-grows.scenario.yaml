faultline: 1
title: "Checkpoint starvation: a long reader makes the WAL grow"
about: SQLite runs a checkpoint when the write-ahead log (WAL) has two pages. bob’s open read needs an old version, so the checkpoint can’t complete.
topics: [checkpoint starvation, checkpoint, SQLite]
model: sqlite
covers: [T4]
params: { journal: wal, checkpointEvery: 2 }
nodes: { client: [anna, bob], database: [db] }
workload:
  - { at: 0ms, client: anna, op: update, args: { value: tea } }
  - { at: 50ms, client: bob, op: read, args: { lasts: 1h } }
  - { at: 100ms, client: anna, op: update, args: { value: milk } }
  - { at: 200ms, client: anna, op: update, args: { value: juice } }
until: 300ms
expect:
  - holds: reader-sees-one-state
  - atEnd: { node: db, state: { log: 3, copied: 1 } }
verdict:
  at: { kind: return, node: anna, nth: 3 }
  text: bob’s open read needs an old version, so the checkpoint can’t complete and the WAL grows.
  remedy: false
notes:
  - at: { kind: state, node: db, set: { copied: 1 } }
    see: ch7/files-and-crashes#wal-checkpoints
    text: The checkpoint copies only the first page. Copying the second would overwrite the version that bob is still reading.
