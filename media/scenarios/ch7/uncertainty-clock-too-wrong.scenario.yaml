faultline: 1
extend: uncertainty-restart.scenario.yaml
title: "Maximum clock offset: exceeding it causes a stale read"
about: berlin’s clock is 80 ms behind, but the database assumes at most 50 ms. alice’s post is outside the uncertainty interval, so bob misses it.
topics: [maximum clock offset, CockroachDB]
covers: [T8]
clocks: { berlin: { offset: -80ms } }
expect:
  - violated: no-stale-read
verdict:
  text: berlin’s clock exceeds the maximum offset, so bob’s read misses a completed write.
notes:
  - at: { kind: deliver, type: Read, from: bob, to: berlin }
    see: ch7/distributed-sql#maximum-clock-offset
    text: berlin’s clock is 80 ms behind, so the read gets the timestamp 40 ms. The post has 105 ms.
  - at: { kind: send, type: Value }
    see: ch7/distributed-sql#maximum-clock-offset
    text: The post is more than 50 ms newer than the read timestamp. tokyo treats it as a later write and doesn’t return it.
