faultline: 1
extend: replication-asynchronous.scenario.yaml
title: "Synchronous replication: every standby has the write"
about: The primary acknowledges alice’s write only after both standbys have stored it. After the primary crashes, either standby can be promoted without data loss.
topics: [synchronous replication, single-leader replication, log shipping]
covers: [R1]
params: { waitFor: 2 }
expect:
  - event: { kind: return, name: write, status: ok, count: 1 }
  - holds: acknowledged-survives
  - event: { kind: return, name: read, result: 2 cups of tea, count: 1 }
verdict:
  at: { kind: return, name: read }
  text: Both standbys stored the write before the acknowledgement, so it survives the crash of the primary.
  result: alice reads “2 cups of tea”
notes:
  - at: { kind: deliver, type: Progress, from: standby-1, nth: 2 }
    see: ch5/leaders-and-followers#synchronous-and-asynchronous-replication
    text: standby-1 has acknowledged the write. The primary still waits for standby-2.
  - at: { kind: return, name: write }
    see: ch5/leaders-and-followers#synchronous-and-asynchronous-replication
    text: The primary has waited for both standbys, so the slowest standby determines the latency of the write.
