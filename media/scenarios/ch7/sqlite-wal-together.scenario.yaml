faultline: 1
extend: sqlite-journal-blocks.scenario.yaml
title: "SQLite WAL mode: readers don’t block the writer"
about: With a write-ahead log, anna commits while bob is reading. Each reader sees only the commits that completed before its read began.
topics: [SQLite, write-ahead log]
params: { journal: wal }
expect:
  - holds: reader-sees-one-state
  - event: { kind: state, node: db, set: { lock: pending }, count: 0 }
  - event: { kind: return, node: bob, result: coffee, count: 1 }
  - event: { kind: return, node: carol, result: tea, count: 1 }
verdict:
  at: { kind: return, node: anna }
  text: anna appends to the log while bob reads his snapshot, so neither blocks the other.
notes:
  - at: { kind: return, node: anna }
    see: ch7/files-and-crashes#sqlite-journal-modes
    text: anna’s update is committed while bob still reads the old page. Neither client has to wait.
