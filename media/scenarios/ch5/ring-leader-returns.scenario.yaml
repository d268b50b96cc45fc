faultline: 1
extend: ring-one-leader-down.scenario.yaml
title: "Ring topology: replication resumes after a restart"
about: The south is down when alice writes in the east. After its restart, it fetches the missed write and forwards it to the west.
topics: [circular topology, replication topology]
covers: [R12]
faults:
  - crash: { node: south, at: 50ms, restart: 400ms }
expect:
  - holds: leaders-converge
verdict:
  at: { kind: deliver, type: State, from: south, to: west }
  text: The restarted leader fetches the missed write and forwards it, so the write reaches the west.
notes:
  - at: { kind: deliver, type: State, from: south, to: west }
    see: ch5/several-leaders#replication-topologies
    text: The west receives alice’s write 330 ms after she sent it.
