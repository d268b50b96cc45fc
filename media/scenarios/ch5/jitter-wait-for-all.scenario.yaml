faultline: 1
title: "Slow replica: with w = 3, one pause delays the write"
about: replica-2 pauses at random times. Each write waits for all three replicas, so a pause of one replica delays the write beyond its 100 ms deadline.
topics: [slow replica]
model: quorum-store
covers: [R18]
params: { n: 3, r: 2, w: 3, deadline: 100ms }
seed: 4
nodes: { client: [alice], replica: [replica-1, replica-2, replica-3] }
network: { latency: 5ms }
workload:
  - { at: 100ms, client: alice, op: put, args: { key: dinner, value: pasta } }
  - { at: 600ms, client: alice, op: put, args: { key: dinner, value: sushi } }
faults:
  - pause: { node: replica-2, at: 0ms, every: { exponential: { mean: 400ms } }, for: { pareto: { scale: 100ms, shape: 1.5 } }, until: 900ms }
until: 10m
expect:
  - violated: answered-in-time
  - holds: replicas-converge
verdict:
  text: The write waits for all three replicas, so one paused replica delays it to 631 ms.
notes:
  - at: { kind: deliver, type: Stored, from: replica-1, to: alice, nth: 2 }
    see: ch5/quorums#slow-replicas-and-tail-latency
    text: Two replicas have stored the write. With w = 3, alice must also wait for replica-2.
  - at: { kind: violation }
    see: ch5/quorums#slow-replicas-and-tail-latency
    text: Two replicas responded within 10 ms, but the write had to wait for the paused replica-2.
