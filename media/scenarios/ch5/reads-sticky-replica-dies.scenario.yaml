faultline: 1
extend: reads-sticky.scenario.yaml
title: "Sticky replica crashes: the next follower is stale"
about: bob reads from the same follower until it crashes. His client switches to a lagging follower, and the comment disappears.
topics: [sticky session, monotonic reads]
covers: [R9]
params: { timeout: 60ms }
also:
  faults:
    - crash: { node: follower-2, at: 80ms }
expect:
  - notSession: monotonic-reads
verdict:
  at: { kind: violation }
  text: bob’s follower crashes and the next follower is lagging, so the comment disappears.
  remedy: false
notes:
  - at: { kind: crash }
    see: ch5/replication-lag#monotonic-reads
    text: follower-2 crashes. It was the only follower that had the comment.
  - at: { kind: violation }
    see: ch5/replication-lag#monotonic-reads
    text: The client has switched to follower-1, which has not received the comment. bob sees an older state than before.
