faultline: 1
extend: serial-answered-too-early.scenario.yaml
title: "Speculation: withheld response keeps serializability"
about: partition-1 speculatively runs a payment that depends on an undecided transfer, but withholds the response. The transfer aborts, so the payment runs again and fails.
topics: [speculative execution, serial execution, serializability]
covers: [P6]
params: { scheme: speculative }
expect:
  - holds: serializable
  - holds: no-half-transfer
  - event: { kind: return, status: fail, count: 2 }
verdict:
  at: { kind: deliver, type: Abort, node: partition-1 }
  text: The speculative response was withheld, so no client sees a result that depends on the aborted transfer.
notes:
  - at: { kind: deliver, type: Abort, node: partition-1 }
    see: ch6/serial-partitions#speculation
    text: partition-1 rolls back the payment and runs it again. alice receives only the second, correct result.
