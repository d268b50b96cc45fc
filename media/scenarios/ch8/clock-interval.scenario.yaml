# bob writes after alice's acknowledgement, with or without commit wait.
faultline: 1
title: "Clock uncertainty: overlapping intervals hide the order"
about: Two shards take timestamps from clocks with an uncertainty of 4 ms. bob writes after alice’s acknowledgement, but the intervals overlap and he gets the lower timestamp.
topics: [clock confidence interval, external consistency, clock skew]
model: commit-wait
covers: [U12]
params: { commitWait: false }
nodes: { client: [alice, bob], shard: [berlin, tokyo] }
network:
  latency: 1ms
clocks:
  berlin: { offset: 3ms, uncertainty: 4ms }
  tokyo: { offset: -3ms, uncertainty: 4ms }
workload:
  - { at: 10ms, client: alice, op: write, args: { value: x } }
  - { after: { kind: return, node: alice }, wait: 1ms, client: bob, op: write, args: { value: y } }
until: 50ms
expect:
  - violated: external-consistency
verdict:
  text: The two intervals overlap, and bob’s later write gets the lower timestamp.
  result: later write, lower timestamp
  highlight:
    phrase: The two intervals overlap
    values:
      - { at: { kind: clock, node: berlin, nth: 1 }, text: "10" }
      - { at: { kind: clock, node: tokyo, nth: 1 }, text: "7" }
controls:
  - { label: Commit wait, set: params.commitWait }
notes:
  - at: { kind: clock, node: berlin, nth: 1 }
    see: ch8/clock-intervals#clock-uncertainty
    text: "A clock reading is not a point, but a *confidence interval*: a range that should contain the true time. berlin reads the interval 10–18 ms. It takes the latest possible time, 18 ms, as the timestamp of “x”."
    highlight:
      phrase: the interval 10–18 ms
      values: [{ at: { kind: clock, node: berlin, nth: 1 }, text: "10" }]
  - at: { kind: return, node: alice }
    see: ch8/clock-intervals#clock-uncertainty
    text: Drift and network delay make each clock wrong by up to 4 ms, its *uncertainty*. alice gets the acknowledgement at the true time 12 ms. Her timestamp, 18 ms, is still in the future.
    highlight:
      phrase: Her timestamp, 18 ms
  - at: { kind: clock, node: tokyo, nth: 1 }
    see: ch8/clock-intervals#clock-uncertainty
    text: bob writes after alice has finished. But tokyo’s clock is behind, and its interval, 7–15 ms, overlaps berlin’s from 10 to 15 ms.
    highlight:
      phrase: overlaps berlin’s
      values:
        - { at: { kind: clock, node: berlin, nth: 1 }, text: "10" }
        - { at: { kind: clock, node: tokyo, nth: 1 }, text: "7" }
  - at: { kind: violation }
    see: ch8/clock-intervals#clock-uncertainty
    text: The later write “y” gets the lower timestamp, so a snapshot at 16 ms would have “y” without “x”.
    highlight:
      phrase: gets the lower timestamp
      values:
        - { at: { kind: clock, node: berlin, nth: 1 }, text: x at }
        - { at: { kind: clock, node: tokyo, nth: 1 }, text: y at }
