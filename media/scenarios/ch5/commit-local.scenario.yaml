faultline: 1
extend: commit-off.scenario.yaml
title: "synchronous_commit=local: the commit survives a restart"
about: The primary flushes its log to disk before it acknowledges the write. It then loses power, and recovers the write from its log.
topics: [synchronous_commit, commit durability]
covers: [R2]
params: { commit: local }
expect:
  - holds: acknowledged-survives
  - event: { kind: return, name: read, result: 2 cups of tea, count: 1 }
verdict:
  at: { kind: return, name: read }
  text: The primary flushed its log before the acknowledgement, so the write survives the power failure.
notes:
  - at: { kind: return, name: write }
    see: ch5/leaders-and-followers#commit-durability
    text: The write is acknowledged after 25 ms. The flush to disk took 5 ms of that time.
