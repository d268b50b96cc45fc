# The same clocks as in no-commit-wait. A shard responds only when its timestamp is certainly in the past.
faultline: 1
title: "Commit wait: timestamps follow real-time order"
about: Each shard waits twice its clock uncertainty, 8 ms, before it acknowledges a write. A write that starts after an acknowledgement always gets a later timestamp.
topics: [commit wait, TrueTime, external consistency, clock confidence interval]
model: commit-wait
covers: [U12]
params: { commitWait: true }
seed: 1
nodes: { client: [alice, bob], shard: [berlin, tokyo] }
network:
  latency: 1ms
clocks:
  berlin: { offset: 3ms, uncertainty: 4ms }
  tokyo: { offset: -3ms, uncertainty: 4ms }
workload:
  - { at: 10ms, client: alice, op: write, args: { value: x } }
  - { at: 13ms, client: bob, op: write, args: { value: y } }
  - { at: 21ms, client: bob, op: write, args: { value: z } }
until: 50ms
expect:
  - holds: external-consistency
  - event: { kind: return, status: ok, count: 3 }
verdict:
  at: { kind: return, node: bob, status: ok, nth: 2 }
  text: Each shard waits out its clock uncertainty, so a write that starts after an acknowledgement gets a later timestamp.
  result: bob gets the commit timestamp 23 ms
notes:
  - at: { kind: timer-set, node: berlin, name: commit wait, nth: 1 }
    see: ch8/clock-intervals#commit-wait
    text: The timestamp of 18 ms may still be in the future. berlin waits until its earliest bound has passed it.
  - at: { kind: return, node: bob, nth: 1 }
    see: ch8/clock-intervals#commit-wait
    text: bob’s timestamp is earlier than alice’s. That is allowed, because he started before her write was acknowledged.
  - at: { kind: return, node: bob, nth: 2 }
    see: ch8/clock-intervals#commit-wait
    text: This write started after alice’s acknowledgement, and commit wait guarantees that its timestamp is later than hers.
