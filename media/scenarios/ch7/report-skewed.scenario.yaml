faultline: 1
title: "Long-running read: a report counts 430 instead of 400"
about: At read committed, alice’s report reads four accounts one at a time. After the first read, bob transfers 30 from the first account to the last.
topics: [long-running read, read skew, read committed]
model: isolation
covers: [T9]
params: { level: read-committed, rows: 'anna=100, ben=100, carla=100, dora=100', step: 5ms }
seed: 1
nodes: { session: [alice, bob], database: [db], warehouse: [] }
network: { latency: 0ms }
workload:
  - { at: 0ms, client: alice, op: report }
  - { at: 5ms, client: bob, op: update, args: { where: anna, to: '-30' } }
  - { after: { kind: return, node: bob, name: update }, client: bob, op: update, args: { where: dora, to: '+30' } }
  - { after: { kind: return, node: bob, name: update, nth: 2 }, client: bob, op: commit }
until: 100ms
expect:
  - violated: no-read-skew
  - event: { kind: return, node: alice, result: 430 }
verdict:
  text: bob’s transfer commits while the report is running, so the report counts the 30 twice.
notes:
  - at: { kind: deliver, type: Done, from: db, to: alice, nth: 1 }
    see: ch7/isolation#long-running-reads
    text: The report reads 100 from the first account.
  - at: { kind: deliver, type: Commit, from: bob, to: db }
    see: ch7/isolation#long-running-reads
    text: bob commits a transfer of 30 from the first account to the last, which the report has not read yet.
  - at: { kind: violation }
    see: ch7/isolation#long-running-reads
    text: The report read the first account before bob’s transfer and the last account after it. It counts the 30 twice.
