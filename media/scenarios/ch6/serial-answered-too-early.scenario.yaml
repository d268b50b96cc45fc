faultline: 1
title: "Speculation: early response breaks serializability"
about: A transfer of 300 from “anna” to “ben” is undecided, and partition-1 already acknowledges a payment of 250 from “ben” to “carl”. The first transfer then aborts.
topics: [speculative execution, serial execution, serializability]
model: serial-partitions
covers: [P6]
params: { scheme: hasty, work: 5ms, accounts: 'anna=100, ben=100, carl=0' }
seed: 1
workload:
  - { at: 0ms, client: alice, op: transfer, args: { from: anna, to: ben, amount: 300 } }
  - { at: 12ms, client: alice, op: transfer, args: { from: ben, to: carl, amount: 250 } }
until: 1s
expect:
  - violated: serializable
  - holds: no-half-transfer
verdict:
  text: partition-1 acknowledges a speculative payment, so an abort rolls back an acknowledged write.
notes:
  - at: { kind: send, type: Done, from: partition-1 }
    see: ch6/serial-partitions#speculation
    text: partition-1 acknowledges the payment to “carl”, although the payment depends on the undecided transfer from “anna”.
  - at: { kind: deliver, type: Abort, node: partition-1 }
    see: ch6/serial-partitions#speculation
    text: The transfer aborts because “anna” has only 100. The payment to “carl” is rolled back, although it was acknowledged.
