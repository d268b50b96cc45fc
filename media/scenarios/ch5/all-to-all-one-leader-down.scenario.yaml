faultline: 1
extend: ring-one-leader-down.scenario.yaml
title: "All-to-all topology: a crash affects only one leader"
about: Each leader sends its writes directly to every other leader. The south is down, but the west still receives alice’s write.
topics: [all-to-all topology, replication topology]
covers: [R12]
params: { topology: all-to-all }
expect:
  - holds: leaders-converge
verdict:
  at: { kind: deliver, type: Update, to: west }
  text: The write goes directly to the west, so the crash of the south doesn’t block replication.
notes:
  - at: { kind: deliver, type: Update, to: west }
    see: ch5/several-leaders#replication-topologies
    text: The west receives the write directly from the east, so the crash of the south does not affect it.
