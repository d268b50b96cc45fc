faultline: 1
extend: star-centre-down.scenario.yaml
title: "All-to-all instead of a star: replication needs no hub"
about: The node `centre` is down, but each leader sends its writes directly to every other leader. bob’s write in the east still reaches the west.
topics: [all-to-all topology, replication topology]
covers: [R12]
params: { topology: all-to-all }
expect:
  - holds: leaders-converge
verdict:
  at: { kind: deliver, type: Update, to: west }
  text: The write goes directly to the west, so the crash of the hub doesn’t block replication.
notes:
  - at: { kind: deliver, type: Update, to: west }
    see: ch5/several-leaders#replication-topologies
    text: The west receives the write directly from the east. No leader is a single point of failure.
