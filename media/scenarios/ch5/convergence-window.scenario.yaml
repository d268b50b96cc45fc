faultline: 1
extend: eventually-consistent.scenario.yaml
title: "Replication lag: the slowest follower sets the window"
about: Each of three followers receives a write after a random delay of 20 ms on average. The replicas differ until the slowest follower has it, which takes 37 ms on average.
topics: [replication lag, eventual consistency]
covers: [R7]
seed: 2
network:
  latency: 10ms
  links:
    - { from: leader, to: follower-1, latency: { exponential: { mean: 20ms } } }
    - { from: leader, to: follower-2, latency: { exponential: { mean: 20ms } } }
    - { from: leader, to: follower-3, latency: { exponential: { mean: 20ms } } }
expect:
  - holds: replicas-converge
  - stat: { name: convergenceUs, of: mean, runs: 10000, from: 35.7ms, to: 37.6ms }
verdict:
  at: { kind: deliver, type: Replicate, nth: 3 }
  text: Each follower has its own delay, so the replicas differ until the slowest has the write.
  remedy: false
notes:
  - at: { kind: deliver, type: Replicate, nth: 3 }
    see: ch5/replication-lag#eventual-consistency
    text: The last follower applies the write, and the inconsistency window ends. Over many seeds, the window lasts 37 ms on average.
