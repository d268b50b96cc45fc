faultline: 1
extend: serial-no-order.scenario.yaml
title: "Global order: a coordinator prevents a distributed deadlock"
about: alice and bob each send a transfer between the same two partitions. One coordinator orders both transfers, so both partitions start with the same transfer.
topics: [distributed deadlock, multi-partition transaction, serial execution]
covers: [P6]
params: { oneOrder: true }
expect:
  - holds: no-deadlock
  - holds: no-half-transfer
  - event: { kind: violation, name: never-idle }
verdict:
  at: { kind: return, nth: 2 }
  text: Both partitions execute the transfers in the same order, so they don’t deadlock.
  result: bob learns that the transfer has committed
notes:
  - at: { kind: send, type: Fragment }
    see: ch6/serial-partitions#deadlocks-and-global-ordering
    text: The coordinator orders alice’s transfer first, on both partitions.
  - at: { kind: violation }
    see: ch6/serial-partitions#multi-partition-transactions
    text: partition-1 is still blocked while it waits for the decision. But there is no cycle, so the wait ends.
