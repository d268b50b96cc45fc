faultline: 1
title: "Linearization points: three reads overlap one write"
about: All reads go to the leader, and alice’s write is slow in both directions. The first read returns no value, and the next two return the new value before her write is acknowledged.
topics: [linearization point, linearizability]
model: replica-reads
covers: [C2]
params: { readFrom: leader }
nodes: { client: [alice, bob, carol], leader: [leader], follower: [follower] }
network:
  latency: 10ms
  links:
    - { from: alice, to: leader, latency: 40ms }
    - { from: leader, to: alice, latency: 80ms }
workload:
  - { at: 0ms, client: alice, op: put, args: { key: gate, value: B7 } }
  - { at: 10ms, client: bob, op: get, args: { key: gate } }
  - { at: 60ms, client: carol, op: get, args: { key: gate } }
  - { at: 90ms, client: bob, op: get, args: { key: gate } }
until: 200ms
linearization: true
expect:
  - linearizable: kv
verdict:
  at: { kind: return, node: bob, nth: 2 }
  text: The write takes effect at one instant, so no read returns the old value after a read has returned “B7”.
notes:
  - at: { kind: return, node: bob, nth: 1 }
    see: ch9/linearizability#linearization-points
    text: bob’s read overlaps the write, so either result is allowed. It returns no value, so its linearization point, number 1, is before the write’s point.
  - at: { kind: return, node: carol }
    see: ch9/linearizability#linearization-points
    text: carol reads “B7”, although alice has no acknowledgement yet. The write has therefore taken effect.
  - at: { kind: return, node: bob, nth: 2 }
    see: ch9/linearizability#linearization-points
    text: This read overlaps the write too. But it started after carol’s read had returned, so it must return “B7”.
