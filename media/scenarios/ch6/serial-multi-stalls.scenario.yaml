faultline: 1
title: "Multi-partition transaction: both partitions are blocked"
about: A transfer uses the account “ben” on partition-1 and the account “anna” on partition-2. Both partitions wait for the coordinator’s decision, so a deposit is delayed.
topics: [multi-partition transaction, serial execution]
model: serial-partitions
covers: [P6]
params: { scheme: blocking, work: 5ms }
seed: 1
workload:
  - { at: 0ms, client: alice, op: transfer, args: { from: ben, to: anna, amount: 30 } }
  - { at: 12ms, client: alice, op: deposit, args: { to: ben, amount: 10 } }
until: 1s
expect:
  - violated: never-idle
  - holds: no-half-transfer
  - holds: no-deadlock
verdict:
  text: partition-1 waits for the coordinator’s decision, so a queued deposit can’t start.
notes:
  - at: { kind: deliver, type: Run, from: alice, to: partition-1 }
    see: ch6/serial-partitions#multi-partition-transactions
    text: The deposit queues behind the transfer, because a partition runs one transaction at a time.
  - at: { kind: violation }
    see: ch6/serial-partitions#multi-partition-transactions
    text: partition-1 has executed its fragment in 5 ms. It now waits 20 ms for the decision, although a deposit is queued.
  - at: { kind: deliver, type: Commit }
    see: ch6/serial-partitions#multi-partition-transactions
    text: partition-1 receives the commit decision and can start the deposit.
