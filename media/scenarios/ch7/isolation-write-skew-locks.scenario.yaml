faultline: 1
extend: isolation-write-skew.scenario.yaml
title: "Two-phase locking: a deadlock aborts one doctor’s update"
about: With two-phase locking, both doctors hold shared locks on the rows that they have read. Their updates deadlock, so the database aborts one and prevents write skew.
topics: [two-phase locking, deadlock, predicate lock, serializability, write skew]
covers: [T7]
params: { level: 2pl }
expect:
  - holds: no-write-skew
  - holds: serializable
  - event: { kind: send, type: Wait, to: anna }
verdict:
  at: { kind: send, type: Aborted }
  text: The shared locks make the updates deadlock, so the database aborts one and a doctor stays on call.
notes:
  - at: { kind: deliver, type: Wait }
    see: ch7/isolation#serializability
    text: anna’s update needs an exclusive lock. She must wait, because ben holds a shared lock on her row.
  - at: { kind: deliver, type: Aborted }
    see: ch7/isolation#serializability
    text: anna waits for ben, and ben’s update would wait for anna. The database resolves this deadlock by aborting ben’s transaction.
