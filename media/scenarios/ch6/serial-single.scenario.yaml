faultline: 1
extend: serial-multi-stalls.scenario.yaml
title: "Serial execution: deposits run without locks"
about: Each of three deposits uses only one partition. A partition runs one transaction at a time, so it needs no locks.
topics: [serial execution]
covers: [P6]
workload:
  - { at: 0ms, client: alice, op: deposit, args: { to: anna, amount: 30 } }
  - { at: 1ms, client: alice, op: deposit, args: { to: ben, amount: 10 } }
  - { at: 2ms, client: alice, op: deposit, args: { to: ben, amount: 20 } }
# Requests use a connection, so no request is duplicated.
explore: { only: [lose, delay, crash, pause, partition] }
expect:
  - holds: never-idle
  - holds: no-half-transfer
verdict:
  at: { kind: return, status: ok, nth: 3 }
  text: Each partition runs one transaction at a time, so the deposits are serializable without locks.
notes:
  - at: { kind: deliver, type: Run }
    see: ch6/serial-partitions#single-partition-transactions
    text: The partition takes no locks. It runs transactions one at a time, in order of arrival.
