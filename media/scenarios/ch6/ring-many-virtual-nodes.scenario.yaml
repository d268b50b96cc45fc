faultline: 1
extend: ring-few-virtual-nodes.scenario.yaml
title: "Virtual nodes: 100 positions per node even out the load"
about: Each node owns 100 short segments of the hash ring instead of one long segment. The new node takes keys from every old node.
topics: [virtual nodes, consistent hashing, rebalancing]
covers: [P4]
params: { virtualNodes: 100 }
expect:
  - holds: even-load
verdict:
  at: { kind: deliver, type: Keys, nth: 3 }
  text: Each node owns many short segments, so the new node takes keys from every old node and the load stays even.
  result: the load stays even
notes:
  - at: { kind: deliver, type: Keys, nth: 3 }
    see: ch6/rebalancing#consistent-hashing
    text: node-4 has received keys from all three old nodes, so the load on each of them decreases.
