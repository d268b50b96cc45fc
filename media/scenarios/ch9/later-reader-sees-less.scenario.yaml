faultline: 1
title: "Linearizability: a later reader gets a stale value"
about: Each client always reads from the same follower, and follower-1 is lagging. bob reads alice’s write, but dave starts his read afterwards and gets no value.
topics: [linearizability, replication lag, stale read]
model: replica-reads
covers: [C1]
params: { readFrom: sticky }
nodes: { client: [alice, bob, dave], leader: [leader], follower: [follower-1, follower-2] }
network:
  latency: 10ms
  links:
    - { from: leader, to: follower-1, latency: 120ms }
workload:
  - { at: 0ms, client: alice, op: put, args: { key: gate, value: B7 } }
  - { at: 40ms, client: bob, op: get, args: { key: gate } }
  - { at: 80ms, client: dave, op: get, args: { key: gate } }
until: 200ms
linearization: true
expect:
  - notLinearizable: kv
  - holds: reads-move-forward
  - holds: replicas-converge
verdict:
  at: { kind: return, node: dave }
  text: dave reads from a lagging follower, so he misses a value that bob has already read.
  result: dave misses what bob has read
  remedy: false
  highlight:
    phrase: dave reads from a lagging follower
    events:
      - { kind: deliver, type: Replicate, to: follower-1 }
      - { kind: deliver, node: dave }
controls:
  - { label: Replication lag of follower-1, set: network.links.0.latency, from: 10ms, to: 150ms }
labels:
  - { sends: Written, where: { rejected: null }, say: ok }
notes:
  - at: { kind: return, node: alice }
    see: ch9/linearizability#the-recency-guarantee
    text: The leader acknowledges the write without waiting for its followers. follower-2 has “B7”, but the link to follower-1 is slow. The numbered circles put the operations in order, by the instant at which each takes effect.
    highlight:
      phrase: the link to follower-1 is slow
      events: [{ kind: send, type: Replicate, to: follower-1 }]
  - at: { kind: return, node: bob }
    see: ch9/linearizability#the-recency-guarantee
    text: bob reads “B7” from follower-2. A single copy of the data would now return “B7” to every client. A replicated store is *linearizable* if it behaves like a single copy, on which each operation is atomic.
    highlight:
      phrase: bob reads “B7” from follower-2
  - at: { kind: return, node: dave }
    see: ch9/linearizability#the-recency-guarantee
    text: bob has seen the write, so every later read must see it. dave reads later, but gets no value. So the store is not linearizable. Locks and unique names need linearizability.
    highlight:
      phrase: dave reads later, but gets no value
