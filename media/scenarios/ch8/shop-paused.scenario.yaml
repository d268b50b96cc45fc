# The shop is paused, as by garbage collection or the suspension of a virtual machine.
faultline: 1
title: "Paused node: requests run after their timeout"
about: The shop is paused for 215 ms, so both of alice’s attempts time out. When it resumes, it processes both and charges her twice.
topics: [process pause, unknown outcome, partial failure]
model: request-reply
covers: [U1]
params: { timeout: 100ms, retries: 1, work: 20ms }
seed: 1
nodes: { client: [alice], server: [shop] }
network:
  latency: 10ms
workload:
  - { at: 0ms, client: alice, op: charge, args: { amount: 10 } }
faults:
  - pause: { node: shop, at: 5ms, for: 215ms }
until: 1s
expect:
  - event: { kind: return, status: unknown, count: 1 }
  - violated: charged-at-most-once
verdict:
  text: The shop resumes and processes both attempts, so alice is charged twice after her timeout.
notes:
  - at: { kind: pause }
    see: ch8/unreliable-networks#paused-node
    text: The shop is paused. Incoming requests wait until it resumes.
  - at: { kind: return, status: unknown }
    see: ch8/unreliable-networks#unknown-outcome
    text: Both attempts have timed out, so the outcome is unknown to alice. She has not been charged yet.
  - at: { kind: resume }
    see: ch8/unreliable-networks#paused-node
    text: The shop resumes without noticing the pause, and processes both requests.
  - at: { kind: violation }
    see: ch8/unreliable-networks#idempotency-keys
    text: alice placed one order and never got a confirmation, but she is charged twice.
