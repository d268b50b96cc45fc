faultline: 1
extend: commit-on-not-visible.scenario.yaml
title: "remote_apply: the commit is visible on the standby"
about: With `synchronous_commit=remote_apply`, the primary waits until the standby has applied the write. alice then reads from the standby and sees her write.
topics: [synchronous_commit, hot standby]
covers: [R2]
params: { commit: remote_apply }
expect:
  - holds: visible-after-ok
  - holds: acknowledged-survives
verdict:
  at: { kind: return, name: read, status: ok }
  text: The standby applied the write before the acknowledgement, so alice’s read on the standby sees it.
  result: alice reads “2 cups of tea”
notes:
  - at: { kind: return, name: read }
    see: ch5/leaders-and-followers#commit-durability
    text: "The standby returns the write. The cost is latency: every commit waits until the standby has applied it."
