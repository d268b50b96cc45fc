faultline: 1
extend: commit-remote-write.scenario.yaml
title: "synchronous_commit=on: the commit is on two disks"
about: The standby flushes the write to disk before the primary acknowledges it. The primary crashes and the standby loses power, but the promoted standby still has the write.
topics: [synchronous_commit, commit durability]
covers: [R2]
params: { commit: 'on' }
expect:
  - holds: acknowledged-survives
  - event: { kind: return, name: read, result: 2 cups of tea, count: 1 }
verdict:
  at: { kind: return, name: read }
  text: The standby flushed the write before the acknowledgement, so the write survives the crash of the primary.
notes:
  - at: { kind: return, name: write }
    see: ch5/leaders-and-followers#commit-durability
    text: The primary has waited until the standby flushed the write. The write is now on both disks.
