faultline: 1
extend: report-skewed.scenario.yaml
title: "Shared locks: a long report blocks a writer"
about: With two-phase locking, the report holds a shared lock on each account that it has read. The sum is correct, but bob’s transfer waits until the report commits.
topics: [shared lock, long-running read, two-phase locking]
covers: [T9]
params: { level: 2pl }
expect:
  - holds: no-read-skew
  - event: { kind: return, node: alice, result: 400 }
  - event: { kind: send, type: Wait, to: bob }
verdict:
  at: { kind: deliver, type: Wait }
  text: The shared locks keep the sum correct, but they block bob’s transfer until the report commits.
  result: bob waits for alice
  remedy: false
notes:
  - at: { kind: deliver, type: Wait }
    see: ch7/isolation#long-running-reads
    text: bob is blocked until the report ends. Four accounts take 20 ms, but four million would take hours.
