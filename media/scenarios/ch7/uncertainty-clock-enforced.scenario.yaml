faultline: 1
extend: uncertainty-clock-too-wrong.scenario.yaml
title: "Clock offset monitoring: a skewed node shuts down"
about: Three nodes compare their clocks, and berlin’s clock is 80 ms behind. berlin shuts down, so bob gets an error instead of a stale result.
topics: [maximum clock offset, CockroachDB]
covers: [T8]
params: { enforce: true }
nodes: { client: [alice, bob], node: [tokyo, berlin, paris] }
# The clocks are compared every 500 ms, so a lost or late comparison lets berlin serve reads until the next one.
explore: { only: [duplicate] }
expect:
  - holds: no-stale-read
  - event: { kind: return, node: bob, status: fail }
verdict:
  at: { kind: return, node: bob, status: fail }
  text: The node with the skewed clock has shut down, so bob gets an error instead of a stale result.
notes:
  - at: { kind: state, node: berlin, set: { stopped: true } }
    see: ch7/distributed-sql#maximum-clock-offset
    text: berlin’s clock is too far from both other clocks, so berlin shuts down. With only two nodes, either clock could be wrong.
