faultline: 1
title: "Hash ring without virtual nodes: the load is uneven"
about: Each node has one pseudo-random position on the hash ring. The segments differ in size, so node-1 stores almost twice its share of the keys.
topics: [virtual nodes, consistent hashing, rebalancing]
model: rebalancing
covers: [P4]
params: { strategy: ring, virtualNodes: 1 }
seed: 1
workload:
  - { at: 0ms, client: planner, op: resize, args: { nodes: 4 } }
until: 1s
expect:
  - violated: even-load
verdict:
  text: Each node has only one position on the ring, so node-1 stores almost twice its share.
notes:
  - at: { kind: invoke, node: planner, name: resize }
    see: ch6/rebalancing#consistent-hashing
    text: Each node has one position on the ring, so the segments have very different sizes.
  - at: { kind: deliver, type: Keys }
    see: ch6/rebalancing#consistent-hashing
    text: node-4 takes keys only from its neighbour, node-3. node-1 stays overloaded.
