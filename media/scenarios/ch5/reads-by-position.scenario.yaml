faultline: 1
extend: reads-sticky-replica-dies.scenario.yaml
title: "Monotonic reads by position: any follower is safe"
about: bob’s client sends the highest log position that it has seen with each read. After a follower crashes, the other follower responds only when it has reached that position.
topics: [monotonic reads, log position]
covers: [R9]
params: { readFrom: position }
expect:
  - session: monotonic-reads
verdict:
  at: { kind: return, node: bob, status: ok, nth: 2 }
  text: A follower responds only after it has reached the position that bob has seen, so his reads never go back in time.
  result: bob reads “nice”
notes:
  - at: { kind: return, node: bob, nth: 2 }
    see: ch5/replication-lag#monotonic-reads
    text: follower-1 responded only after it had reached position 1. bob waited longer, but he sees the comment again.
