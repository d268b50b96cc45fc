# Observed on ZooKeeper by `npm run test:real -- --record`. Do not edit.
version: 3.8.0
outcomes:
  lease-pause:
    - "node-2 write: ok"
    - "node-1 write: ok"
  lease-pause-fenced:
    - "node-2 write: ok"
    - "node-1 write: fail"
