faultline: 1
extend: serial-multi-speculative.scenario.yaml
title: "Speculation: an abort forces the deposit to run again"
about: A transfer of 300 aborts because the account “ben” has only 100. partition-1 rolls back its speculative deposit and runs it again.
topics: [speculative execution, multi-partition transaction, serial execution]
covers: [P6]
workload:
  - { at: 0ms, client: alice, op: transfer, args: { from: ben, to: anna, amount: 300 } }
  - { at: 12ms, client: alice, op: deposit, args: { to: ben, amount: 10 } }
# Requests use a connection, so no request is duplicated.
explore: { only: [lose, delay, crash, pause, partition] }
expect:
  - holds: no-half-transfer
  - event: { kind: return, status: fail, count: 1 }
verdict:
  at: { kind: deliver, type: Abort, node: partition-1 }
  text: The transfer aborts, so the partition rolls back the speculative deposit and runs it again.
  result: the speculative deposit is rolled back
notes:
  - at: { kind: deliver, type: Abort }
    see: ch6/serial-partitions#speculation
    text: partition-1 rolls back the deposit and runs it again. This is safe because alice has not received a response for it.
