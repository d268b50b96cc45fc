faultline: 1
title: "Stale reads on SSDs: 3 in 100 with w = r = 1"
about: bob reads as soon as alice’s write is acknowledged, and each waits for one of three replicas. With the latencies of LinkedIn’s SSD servers, 2.6% of such reads are stale.
topics: [probabilistically bounded staleness, stale read]
model: quorum-store
covers: [R14]
params: { n: 3, r: 1, w: 1, repair: false }
seed: 9
nodes: { client: [alice, bob], replica: [replica-1, replica-2, replica-3] }
regions: { store: [replica-1, replica-2, replica-3] }
network:
  latency: { mixture: [{ weight: 0.9122, pareto: { scale: 235us, shape: 10 } }, { weight: 0.0878, exponential: { mean: 602us } }] }
workload:
  - { at: 0ms, client: alice, op: put, args: { key: dinner, value: pasta } }
  - { after: { kind: return, node: alice }, client: bob, op: get, args: { key: dinner } }
until: 60s
expect:
  - rate: { holds: fresh-read, runs: 20000, from: 0.959, to: 0.989 }
  - stat: { name: tooEarlyUs, of: p999, runs: 20000, from: 1.5ms, to: 2.3ms }
verdict:
  at: { kind: violation }
  text: bob’s read reaches a replica before alice’s write does, so the read is stale.
  remedy: false
notes:
  - at: { kind: return, node: bob }
    see: ch5/quorums#probability-of-stale-reads
    text: bob’s read reached a replica before alice’s write did, so it is stale. Over many seeds, 97.4% of the reads are fresh.
