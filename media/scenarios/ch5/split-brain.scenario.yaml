faultline: 1
title: "Split brain: two leaders sell the same seat"
about: A network partition separates the leader from the monitor, which promotes db-2. alice books seat 12A on the old leader, and bob books it on the new leader.
topics: [split brain, failover]
model: failover
covers: [R5]
params: { fence: false }
seed: 1
nodes: { client: [alice, bob], database: [db-1, db-2], monitor: [monitor], power: [], operator: [] }
workload:
  - { at: 9s, client: bob, op: put, args: { key: 12A, value: bob } }
  - { at: 10s, client: alice, op: put, args: { key: 12A, value: alice } }
faults:
  - partition: { at: 5s, groups: [[alice, db-1], [bob, db-2, monitor]] }
until: 10.05s
expect:
  - violated: one-leader
  - violated: acknowledged-survives
verdict:
  at: { kind: deliver, type: Ok, to: bob }
  text: db-2 is promoted while db-1 is still running, so two leaders sell the same seat.
  result: the seat is sold twice
  remedy: false
  highlight:
    phrase: db-2 is promoted while db-1 is still running
    events: [{ kind: deliver, type: Promote }]
    values:
      - { at: { kind: deliver, type: Write, to: db-1 }, text: alice }
      - { at: { kind: deliver, type: Write, to: db-2 }, text: bob }
  background:
    - { kind: send, type: Heartbeat, to: db-2 }
    - { kind: send, type: Alive }
labels:
  - { sends: Write, where: { key: 12A }, say: "book seat {key}" }
  - { sends: Ok, where: { value: null }, say: confirmed }
  # A relabelled entry omits its epoch on the lifeline.
  - { figure: Logs, say: "{key}: {value}" }
notes:
  - at: { kind: lose, type: Heartbeat, from: monitor, to: db-1, nth: 1 }
    see: ch5/failover#split-brain
    text: In a *network partition*, nodes keep running but can’t reach each other. The partition drops the heartbeat to db-1. To the monitor, this looks the same as a crash.
    highlight:
      phrase: drops the heartbeat to db-1
  - at: { kind: violation, name: one-leader }
    see: ch5/failover#split-brain
    text: After its timeout, the monitor starts a failover and promotes db-2. Each promotion increments the *epoch*, the number of the leadership period. Nothing has stopped db-1, so there are now two leaders. This is called *split brain*.
    highlight:
      phrase: two leaders
      values:
        - { at: { kind: state, node: db-1, role: leader }, text: leader }
        - { at: { kind: deliver, type: Promote }, text: epoch 2 }
  - at: { kind: deliver, type: Write, to: db-2 }
    see: ch5/failover#split-brain
    text: alice books seat 12A on db-1. bob can’t reach db-1, so he retries on db-2. Each leader accepts one booking, and doesn’t know of the other.
    highlight:
      phrase: Each leader accepts one booking
      values:
        - { at: { kind: deliver, type: Write, to: db-1 }, text: alice }
        - { at: { kind: deliver, type: Write, to: db-2 }, text: bob }
  - at: { kind: return, node: bob }
    see: ch5/failover#split-brain
    text: alice and bob both get a confirmation for seat 12A. Neither sees an error.
    highlight:
      phrase: both get a confirmation
      events:
        - { kind: deliver, type: Ok, to: alice }
        - { kind: deliver, type: Ok, to: bob }
