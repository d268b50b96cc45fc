faultline: 1
extend: transfer-crash.scenario.yaml
title: "Atomicity with a log: a transfer resumes after a crash"
about: alice logs the target balances before she writes them, and completes the transfer after a crash. While she is down, bob sees 30 missing.
topics: [atomicity, isolation, multi-object transaction]
covers: [T2]
params: { write: saga }
workload:
  - { at: 0ms, client: alice, op: transfer, args: { from: checking, to: savings, amount: 30 } }
  - { at: 150ms, client: bob, op: total }
expect:
  - holds: transfer-all-or-nothing
  - violated: sum-is-constant
verdict:
  text: The log doesn’t hide the incomplete transfer, so bob’s total is 120 instead of 150.
notes:
  - at: { kind: crash }
    see: ch7/transfer#atomicity
    text: alice crashes before the second write. Her log contains the balance that “savings” must get.
  - at: { kind: violation }
    see: ch7/transfer#atomicity
    text: bob sees the incomplete transfer, although no money is lost. The log provides atomicity, but not isolation.
