faultline: 1
extend: rebalance-mod.scenario.yaml
title: "Consistent hashing: keys move only to the new node"
about: Each node has two positions on a hash ring, and a key belongs to the next node clockwise. The new node takes only the keys that precede its own positions.
topics: [consistent hashing, rebalancing, virtual nodes]
covers: [P4]
params: { strategy: ring, virtualNodes: 2 }
expect:
  - holds: moves-little
  - holds: even-load
panels:
  frames:
    - { at: { kind: state, node: planner }, text: A key belongs to the node at the next position clockwise. }
    - { at: { kind: return }, text: node-4 takes only the segments before its own positions. The inner ring shows the previous owners. }
verdict:
  at: { kind: deliver, type: Keys, nth: 2 }
  text: Keys move only to the new node, so most keys stay where they are.
  result: keys move only to node-4
notes:
  - at: { kind: deliver, type: Keys }
    see: ch6/rebalancing#consistent-hashing
    text: Only node-4 receives keys. No partition map is needed, because the node names determine the ring.
