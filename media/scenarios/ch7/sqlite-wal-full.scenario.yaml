faultline: 1
extend: sqlite-wal-normal.scenario.yaml
title: "SQLite WAL, full: one fsync makes the commit durable"
about: With `synchronous=full`, SQLite syncs the write-ahead log before it acknowledges a commit. The commit survives a power failure.
topics: [SQLite, durability, write-ahead log, fsync]
params: { synchronous: full }
expect:
  - event: { kind: return, node: bob, result: tea, count: 1 }
  - everywhere: committed-survives
verdict:
  at: { kind: return, node: bob, result: tea }
  text: The write-ahead log is synced before the acknowledgement, so the commit survives the power failure.
notes:
  - at: { kind: disk, name: sync db-wal }
    see: ch7/files-and-crashes#sqlite-durability
    text: This is the only sync of the commit. A rollback journal would need four syncs.
