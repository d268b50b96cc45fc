faultline: 1
extend: commit-in-doubt.scenario.yaml
title: "Coordinator recovery: in-doubt participants abort"
about: The coordinator crashes before it logs a decision, and restarts later. It finds no commit record, so it tells the participants to abort.
topics: [coordinator recovery, coordinator failure, presumed abort, in-doubt transaction, two-phase commit]
faults:
  - crash: { node: tm, before: { kind: disk, nth: 1 }, restart: 800ms }
vary:
  rows: { crash: tm, restart: 300ms }
  columns: { keep: every }
expect:
  - holds: no-lock-for-ever
  - everywhere: all-agree
  - everywhere: no-lock-for-ever
verdict:
  at: { kind: state, set: { state: aborted }, nth: 3 }
  text: The restarted coordinator finds no commit record, so the participants abort and release their locks.
  result: c aborts
notes:
  - at: { kind: restart }
    see: ch7/atomic-commit#in-doubt-transactions
    text: The coordinator’s log has no commit record. No participant can have committed, so it is safe to abort.
