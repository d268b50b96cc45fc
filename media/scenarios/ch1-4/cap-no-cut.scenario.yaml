faultline: 1
extend: cap-answer.scenario.yaml
title: "PACELC: a fast read is stale even without a partition"
about: The network works, and each replica responds with its local value. bob’s read takes a third of the time of a majority read, but it misses alice’s write.
topics: [PACELC, CAP theorem, stale read]
covers: [F2]
faults: []
workload:
  - { at: 1.5s, client: alice, op: write, args: { value: closed } }
  - { at: 1.53s, client: bob, op: read }
until: 2s
expect:
  - violated: no-stale-read
  - holds: replicas-agree-at-end
verdict:
  text: bob’s replica responds without asking the others, so his read is fast but stale.
notes:
  - at: { kind: return, node: alice, name: write }
    see: ch1-4/consistent-or-available#consistency-and-latency
    text: The write is acknowledged when only alice’s replica has stored it.
  - at: { kind: violation }
    see: ch1-4/consistent-or-available#consistency-and-latency
    text: No fault has occurred, but bob’s read is stale. His replica receives the new value only at 1.61 s.
