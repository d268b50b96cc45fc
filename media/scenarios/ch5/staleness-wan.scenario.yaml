faultline: 1
title: "Stale reads in one region: almost none with w = r = 1"
about: Each of three regions has one replica, and the regions are 75 ms apart. alice and bob are in the same region, so the same replica responds first to both.
topics: [probabilistically bounded staleness, stale read]
model: quorum-store
covers: [R14]
params: { n: 3, r: 1, w: 1, repair: false }
seed: 1
nodes: { client: [alice, bob], replica: [replica-1, replica-2, replica-3] }
regions: { east: [alice, bob, replica-1], west: [replica-2], south: [replica-3] }
network:
  latency: { plus: 75ms, of: { mixture: [{ weight: 0.9122, pareto: { scale: 235us, shape: 10 } }, { weight: 0.0878, exponential: { mean: 602us } }] } }
  links:
    - { from: east, to: east, latency: { mixture: [{ weight: 0.9122, pareto: { scale: 235us, shape: 10 } }, { weight: 0.0878, exponential: { mean: 602us } }] } }
    - { from: west, to: west, latency: { mixture: [{ weight: 0.9122, pareto: { scale: 235us, shape: 10 } }, { weight: 0.0878, exponential: { mean: 602us } }] } }
    - { from: alice, to: west, latency: { plus: 75ms, of: { mixture: [{ weight: 0.38, pareto: { scale: 1050us, shape: 1.51 } }, { weight: 0.62, exponential: { mean: 5464us } }] } } }
    - { from: alice, to: south, latency: { plus: 75ms, of: { mixture: [{ weight: 0.38, pareto: { scale: 1050us, shape: 1.51 } }, { weight: 0.62, exponential: { mean: 5464us } }] } } }
    - { from: alice, to: replica-1, latency: { mixture: [{ weight: 0.38, pareto: { scale: 1050us, shape: 1.51 } }, { weight: 0.62, exponential: { mean: 5464us } }] } }
workload:
  - { at: 0ms, client: alice, op: put, args: { key: dinner, value: pasta } }
  - { after: { kind: return, node: alice }, client: bob, op: get, args: { key: dinner } }
until: 60s
expect:
  - rate: { holds: fresh-read, runs: 20000, from: 0.995, to: 1 }
verdict:
  at: { kind: return, node: bob }
  text: The same local replica responds first to alice and to bob, so his read is fresh.
  result: bob reads “pasta”
notes:
  - at: { kind: return, node: bob }
    see: ch5/quorums#probability-of-stale-reads
    text: bob’s first response comes from the local replica, which also acknowledged alice’s write. The read is fresh.
