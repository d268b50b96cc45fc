faultline: 1
title: "SQLite WAL, normal: a power failure loses a commit"
about: With a write-ahead log and `synchronous=normal`, a commit doesn’t sync the log. The power fails after the acknowledgement, and the commit is lost.
topics: [SQLite, durability, write-ahead log]
model: sqlite
covers: [T4]
params: { journal: wal, synchronous: normal }
workload: [ { at: 0ms, client: anna, op: update, args: { value: tea } }, { at: 300ms, client: bob, op: read } ]
faults:
  - disk: { node: db, keep: none }
  - crash: { node: db, after: { kind: send, type: Committed }, restart: 100ms }
until: 1s
vary:
  rows: { crash: db, restart: 100ms }
  columns: { keep: every }
expect:
  - violated: committed-survives
  - event: { kind: return, node: bob, result: coffee, count: 1 }
  - everywhere: never-corrupt
verdict:
  text: The commit doesn’t sync the log, so a power failure loses an acknowledged write.
notes:
  - at: { kind: disk, node: db, nth: 1 }
    see: ch7/files-and-crashes#sqlite-durability
    text: The database appends the commit to the log. With `synchronous=normal`, it doesn’t sync the log.
  - at: { kind: crash }
    see: ch7/files-and-crashes#sqlite-durability
    text: anna’s commit is acknowledged, but the log is not synced. The power failure loses “tea” without corrupting the database.
