faultline: 1
extend: staleness-ssd.scenario.yaml
title: "Stale reads at Yammer: 11 in 100 with w = r = 1"
about: bob reads as soon as alice’s write is acknowledged, and each waits for one of three replicas. With Yammer’s latencies most writes are fast, but a few take about a third of a second.
topics: [probabilistically bounded staleness, stale read]
covers: [R14]
seed: 2
network:
  latency: { mixture: [{ weight: 0.982, pareto: { scale: 1500us, shape: 3.8 } }, { weight: 0.018, exponential: { mean: 46083us } }] }
  links:
    - { from: alice, to: store, latency: { mixture: [{ weight: 0.939, pareto: { scale: 3ms, shape: 3.35 } }, { weight: 0.061, exponential: { mean: 357143us } }] } }
expect:
  - rate: { holds: fresh-read, runs: 20000, from: 0.878, to: 0.908 }
  - stat: { name: tooEarlyUs, of: p999, runs: 20000, from: 1.1s, to: 1.7s }
verdict:
  at: { kind: violation }
  text: bob’s read reaches a replica before alice’s write does, so the read is stale.
  remedy: false
notes:
  - at: { kind: return, node: bob }
    see: ch5/quorums#probability-of-stale-reads
    text: bob’s read reached a replica before alice’s write did, so it is stale. Over many seeds, 89.3% of the reads are fresh.
