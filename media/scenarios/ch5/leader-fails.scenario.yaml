faultline: 1
extend: leader-fails-keeps-writes.scenario.yaml
title: "Failover: the old leader discards an acknowledged write"
about: The leader acknowledges the write “honey” and crashes before it replicates the write. db-2 is promoted, and the old leader truncates “honey” when it rejoins.
topics: [failover, log rewind, single-leader replication]
covers: [R4]
params: { rejoin: rewind }
expect:
  - violated: acknowledged-survives
  - holds: logs-agree
  - event: { kind: state, node: db-1, role: follower }
verdict:
  at: { kind: state, node: db-1, role: follower }
  text: db-1 crashes before it replicates “honey”, so the failover loses an acknowledged write.
  result: “honey” is lost
  remedy: false
  highlight:
    phrase: db-1 crashes before it replicates “honey”
    events: [{ kind: crash }]
    values:
      - { at: { kind: deliver, type: Write }, text: honey }
      - { at: { kind: crash }, text: crashed }
  background:
    - { kind: send, to: db-2, node: db-1 }
    - { kind: send, node: db-2 }
# The key events still include each Replicate that changes a log.
story: { without: [Replicate] }
labels:
  - { sends: Write, where: { key: cart }, say: "Write “{value}”" }
  - { sends: Fetch, where: { after: 0 }, say: get log }
  # A relabelled entry omits its epoch on the lifeline.
  - { figure: Logs, say: "{key}: {value}" }
controls:
  - { label: Rewind the old leader, set: params.rejoin, from: keep, to: rewind }
notes:
  - at: { kind: return, node: alice, name: put, nth: 1 }
    see: ch5/failover#leader-failure
    text: "“honey” is acknowledged, but only db-1 has it, because replication is asynchronous. Then db-1 crashes."
    highlight:
      phrase: "“honey” is acknowledged, but only db-1 has it"
      events: [{ kind: deliver, type: Ok }]
      values: [{ at: { kind: deliver, type: Write }, text: honey }]
  - at: { kind: timer, name: silence }
    see: ch5/failover#leader-failure
    text: The monitor sends a *heartbeat* message every second (not drawn). db-1 has not responded for 3 s, so the monitor starts a *failover*, which replaces a failed leader with a follower.
    highlight:
      phrase: the monitor starts a *failover*
      events: [{ kind: send, type: Promote }]
  - at: { kind: violation }
    see: ch5/failover#leader-failure
    text: Each new leader gets a higher number, its *epoch*. db-2 is now the leader of epoch 2. It never received “honey”, so its log is empty.
    highlight:
      phrase: db-2 is now the leader
      events: [{ kind: deliver, type: Promote }]
      values: [{ at: { kind: deliver, type: Promote }, text: epoch 2 }]
  - at: { kind: deliver, type: Write, to: db-2 }
    see: ch5/failover#leader-failure
    text: Clients must find the new leader too. alice’s next write times out on db-1, so she retries it on db-2, which stores “bread” as entry 1.
    highlight:
      phrase: retries it on db-2
      events: [{ kind: deliver, type: Write, to: db-2 }]
      values: [{ at: { kind: deliver, type: Write, to: db-2 }, text: bread }]
  - at: { kind: deliver, type: Follow, to: db-1 }
    see: ch5/failover#log-divergence-and-rewind
    text: "db-1 steps down, which means that it becomes a follower. It truncates its log: it deletes “honey”, the only copy of that write."
    highlight:
      phrase: it deletes “honey”
      values: [{ at: { kind: deliver, type: Follow, to: db-1 }, text: honey }]
