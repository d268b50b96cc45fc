faultline: 1
extend: staleness-ssd.scenario.yaml
title: "Stale reads on hard disks: 56 in 100 with w = r = 1"
about: bob reads as soon as alice’s write is acknowledged, and each waits for one of three replicas. On hard disks, writes are much slower than reads, so most reads are stale.
topics: [probabilistically bounded staleness, stale read]
covers: [R14]
seed: 1
network:
  links:
    - { from: alice, to: store, latency: { mixture: [{ weight: 0.38, pareto: { scale: 1050us, shape: 1.51 } }, { weight: 0.62, exponential: { mean: 5464us } }] } }
expect:
  - rate: { holds: fresh-read, runs: 20000, from: 0.424, to: 0.454 }
  - stat: { name: tooEarlyUs, of: p999, runs: 20000, from: 36ms, to: 55ms }
verdict:
  at: { kind: violation }
  text: bob’s read reaches a replica before alice’s write does, so the read is stale.
  remedy: false
notes:
  - at: { kind: return, node: bob }
    see: ch5/quorums#probability-of-stale-reads
    text: bob’s read reached a replica before alice’s write did, so it is stale. Over many seeds, only 43.9% of the reads are fresh.
