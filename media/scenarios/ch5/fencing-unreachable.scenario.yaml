faultline: 1
extend: split-brain-fenced.scenario.yaml
title: "Node fencing fails: the monitor promotes no leader"
about: A network partition separates the monitor from both the leader and the power switch. The monitor keeps retrying the fencing request, and does not promote db-2.
topics: [STONITH, split brain, failover]
covers: [R5]
nodes: { client: [alice, bob], database: [db-1, db-2], monitor: [monitor], power: [power], operator: [] }
workload:
  - { at: 9s, client: alice, op: put, args: { key: 12A, value: alice } }
  - { at: 9s, client: bob, op: put, args: { key: 12A, value: bob } }
faults:
  - partition: { at: 5s, groups: [[alice, db-1, power], [bob, db-2, monitor]] }
until: 11s
expect:
  - holds: one-leader
  - event: { kind: send, type: Promote, count: 0 }
verdict:
  at: { kind: lose, type: SwitchOff }
  text: The monitor can’t confirm the fencing, so it promotes no leader and bob can’t write.
  result: no fencing, no failover
  remedy: false
notes:
  - at: { kind: lose, type: SwitchOff }
    see: ch5/failover#split-brain
    text: The fencing request is lost, so the monitor must not promote db-2. db-1 is still running and serves alice, but bob can’t write.
