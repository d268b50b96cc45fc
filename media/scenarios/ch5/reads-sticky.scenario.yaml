faultline: 1
extend: reads-go-back.scenario.yaml
title: "Sticky session: one follower keeps reads monotonic"
about: All of bob’s reads go to the same follower. That follower may lag, but its state never moves backwards.
topics: [sticky session, monotonic reads]
covers: [R9]
params: { readFrom: sticky }
expect:
  - session: monotonic-reads
verdict:
  at: { kind: return, node: bob, status: ok, nth: 2 }
  text: bob reads from the same follower both times, so his second read doesn’t go back in time.
  result: bob reads “nice”
notes:
  - at: { kind: send, type: Read, nth: 2 }
    see: ch5/replication-lag#monotonic-reads
    text: The second read goes to the same follower as the first, so it can’t return an older state.
