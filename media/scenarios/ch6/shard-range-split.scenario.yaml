faultline: 1
extend: shard-range-sequential.scenario.yaml
title: "Range split: the hot spot only moves to another shard"
about: A range with more than two keys is split, and the next shard takes the upper half. All new timestamps are in the upper half, so the load is not spread.
topics: [dynamic partitioning, hot spot, sequential keys, key-range partitioning, sharding]
covers: [P2]
params: { splitAt: 2 }
expect:
  - violated: no-hot-shard
  - holds: key-in-one-shard
  - event: { kind: send, type: Split, count: 1 }
verdict:
  at: { kind: deliver, type: Split }
  text: All new keys are in the upper half of the range, so the split only moves the hot spot.
  remedy: false
notes:
  - at: { kind: invoke, node: router, name: put, nth: 1 }
    see: ch6/sharding#hot-spots
    text: The key is the current time. Consecutive times are in the same key range, which shard-2 owns.
  - at: { kind: send, type: Result, from: shard-2, to: router, nth: 1 }
    see: ch6/sharding#hot-spots
    text: The other writes queue at shard-2, while three shards are idle.
  - at: { kind: send, type: Split }
    see: ch6/sharding#hot-spots
    text: shard-3 takes the keys from “08:10” onwards, and the queued write of “08:11”.
  - at: { kind: deliver, type: Result, from: shard-3 }
    see: ch6/sharding#hot-spots
    text: shard-3 has served the newest write and will receive all later ones. It is the new hot spot.
