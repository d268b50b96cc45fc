faultline: 1
extend: sqlite-wal-grows.scenario.yaml
title: "Checkpoint: SQLite copies the WAL and reuses it"
about: bob’s read is short, so the checkpoint copies the whole write-ahead log (WAL) into the database. The next commit overwrites the first page of the WAL.
topics: [checkpoint, SQLite]
workload:
  - { at: 0ms, client: anna, op: update, args: { value: tea } }
  - { at: 50ms, client: bob, op: read, args: { lasts: 50ms } }
  - { at: 100ms, client: anna, op: update, args: { value: milk } }
  - { at: 200ms, client: anna, op: update, args: { value: juice } }
# Requests use a connection, so they are never duplicated.
explore: { only: [lose, delay, crash, pause, partition] }
expect:
  - holds: reader-sees-one-state
  - holds: committed-survives
  - atEnd: { node: db, state: { log: 1, copied: 0 } }
verdict:
  at: { kind: state, node: db, set: { copied: 2 } }
  text: No reader needs the old pages, so the checkpoint copies the whole log and SQLite reuses it.
  result: db checkpoints the WAL up to page 2
notes:
  - at: { kind: state, node: db, set: { copied: 2 } }
    see: ch7/files-and-crashes#wal-checkpoints
    text: Both pages are now in the database, and no reader uses the WAL. The next commit can reuse it from the beginning.
