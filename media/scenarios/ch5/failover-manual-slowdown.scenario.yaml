faultline: 1
extend: failover-automatic-slowdown.scenario.yaml
title: "Manual failover: the leader resumes and no data is lost"
about: The leader is paused for 4 seconds, and the monitor only alerts an operator. The leader resumes before the operator acts, so there is no failover.
topics: [manual failover, failover]
covers: [R6]
params: { recovery: manual }
expect:
  - event: { kind: deliver, type: Alarm, count: 1 }
  - holds: one-leader
  - holds: acknowledged-survives
verdict:
  at: { kind: resume }
  text: The leader resumes before the operator acts, so there is no needless failover and no write is lost.
notes:
  - at: { kind: deliver, type: Alarm }
    see: ch5/failover#automatic-and-manual-failover
    text: The monitor alerts the operator. It does not promote a follower by itself.
  - at: { kind: resume }
    see: ch5/failover#automatic-and-manual-failover
    text: db-1 resumes before the operator has acted. It is still the only leader, and it replicates “tea”.
