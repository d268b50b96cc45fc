faultline: 1
extend: accord-fast-path.scenario.yaml
title: "Accord without recovery: a crash blocks the next write"
about: The coordinator berlin crashes before it commits its write, and recovery is switched off. The next write to the same key depends on that write, so it is blocked.
topics: [Accord, Accord recovery, transaction dependencies]
covers: [R17]
workload:
  - { at: 0ms, client: berlin, op: put, args: { key: seat 12, value: ann } }
  - { at: 55ms, client: paris, op: put, args: { key: seat 12, value: bob } }
params: { timeout: 50ms, recover: 0ms }
until: 500ms
faults:
  - crash: { node: berlin, at: 15ms }
expect:
  - event: { kind: return, status: ok, count: 0 }
  - atEnd: { node: paris, state: { waitsFor: [berlin 1] } }
verdict:
  at: { kind: decide, node: paris }
  text: No node recovers the write of the crashed coordinator, so the next write waits for it.
  result: the write commits, but can’t execute
  remedy: false
notes:
  - at: { kind: decide }
    see: ch5/accord#recovery-after-a-coordinator-crash
    text: paris has committed the write “bob”, but can’t execute it. The write “ann” is a dependency, and its final timestamp is unknown.
