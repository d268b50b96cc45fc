# berlin's clock is 3 ms ahead, and tokyo's is 3 ms behind. Both have an uncertainty of 4 ms.
faultline: 1
title: "Clock uncertainty: a later write gets an earlier timestamp"
about: Two shards assign timestamps from clocks with an uncertainty of 4 ms, without commit wait. bob writes after alice’s acknowledgement, but gets an earlier timestamp.
topics: [clock confidence interval, external consistency, clock skew]
model: commit-wait
covers: [U12]
params: { commitWait: false }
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
until: 50ms
expect:
  - violated: external-consistency
verdict:
  text: berlin acknowledges without commit wait, so bob’s later write gets an earlier timestamp.
notes:
  - at: { kind: clock, node: berlin, nth: 1 }
    see: ch8/clock-intervals#clock-uncertainty
    text: berlin’s confidence interval is [10, 18] ms. It uses the latest bound, 18 ms, as the timestamp.
  - at: { kind: return, node: alice }
    see: ch8/clock-intervals#commit-wait
    text: alice gets the acknowledgement at 12 ms, while her timestamp of 18 ms is still in the future.
  - at: { kind: clock, node: tokyo, nth: 1 }
    see: ch8/clock-intervals#clock-uncertainty
    text: tokyo’s clock is behind. Even its latest bound, 15 ms, is lower than alice’s timestamp.
  - at: { kind: violation }
    see: ch8/clock-intervals#commit-wait
    text: alice wrote first, but bob has the earlier timestamp. A snapshot at 16 ms would contain his write and not hers.
