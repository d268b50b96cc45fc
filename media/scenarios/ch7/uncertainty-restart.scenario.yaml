faultline: 1
extend: uncertainty-ignored.scenario.yaml
title: "Uncertainty interval: a read restarts and sees the write"
about: berlin’s clock is 20 ms behind when bob reads alice’s new post. The post is in the read’s uncertainty interval, so the read restarts at a later timestamp.
topics: [uncertainty interval, CockroachDB, distributed SQL, hybrid logical clock]
covers: [T8]
params: { restart: true }
expect:
  - holds: no-stale-read
  - holds: one-moment
verdict:
  at: { kind: return, node: bob, status: ok }
  text: The post is within the uncertainty interval, so the read restarts at a later timestamp and sees it.
  result: bob reads “moved to Rome”
notes:
  - at: { kind: send, type: Uncertain }
    see: ch7/distributed-sql#uncertainty-interval
    text: The post is less than 50 ms newer than the read timestamp. tokyo can’t tell which came first, so the read must restart.
