faultline: 1
extend: isolation-dirty-read.scenario.yaml
title: "Read committed: a dirty read is prevented"
about: At read committed, alice sets a price to 101 and then aborts. bob reads the committed price of 10 both times.
topics: [read committed, dirty read]
covers: [T7]
params: { level: read-committed }
expect:
  - holds: no-dirty-read
verdict:
  at: { kind: return, node: bob }
  text: bob reads only committed values, so he never sees the price that alice rolls back.
  result: bob reads “10”
notes:
  - at: { kind: return, node: bob }
    see: ch7/isolation#dirty-reads
    text: The database returns the last committed version of the price. bob doesn’t have to wait for alice’s transaction.
