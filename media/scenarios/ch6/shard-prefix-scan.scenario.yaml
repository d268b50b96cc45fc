faultline: 1
extend: shard-hash-scan.scenario.yaml
title: "Compound key: one sensor’s readings stay on one shard"
about: Only the first part of each key, the sensor name, is hashed. All readings of the sensor “garden” are on one shard, so the scan queries only that shard.
topics: [compound key, sharding, range scan]
covers: [P2, P3]
params: { by: prefix }
expect:
  - event: { kind: send, type: Scan, count: 1 }
  - holds: scan-complete
verdict:
  at: { kind: send, type: Scan }
  text: Only the sensor name is hashed, so the scan of one sensor queries only one shard.
notes:
  - at: { kind: send, type: Scan }
    see: ch6/sharding#range-scans
    text: The hash of “garden” selects one shard. A scan over all sensors would still query every shard.
