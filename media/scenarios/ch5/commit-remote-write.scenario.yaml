faultline: 1
title: "remote_write: a standby power failure loses a commit"
about: With `synchronous_commit=remote_write`, the standby confirms the write before it flushes the write to disk. The primary crashes and stays down, and the standby restarts after a power failure.
topics: [synchronous_commit, commit durability]
model: log-shipping
covers: [R2]
params: { commit: remote_write, standbyFlush: 60ms }
seed: 1
nodes: { client: [alice], primary: [primary], standby: [standby] }
workload:
  - { at: 0ms, client: alice, op: write, args: { value: 2 cups of tea } }
  - { at: 400ms, client: standby, op: promote }
  - { at: 500ms, client: alice, op: read, args: { from: standby } }
faults:
  - disk: { node: standby, at: 0ms, loseUnsynced: true }
  - crash: { node: primary, after: { kind: return, node: alice } }
  - crash: { node: standby, after: { kind: return, node: alice }, restart: 200ms }
until: 1s
expect:
  - violated: acknowledged-survives
  - event: { kind: return, name: read, result: null, count: 1 }
verdict:
  text: The standby confirms the write before it flushes the write, so two failures lose it.
notes:
  - at: { kind: return, name: write }
    see: ch5/leaders-and-followers#commit-durability
    text: The write is acknowledged. The standby has it only in the page cache, because its flush has not finished.
  - at: { kind: violation }
    see: ch5/leaders-and-followers#commit-durability
    text: The standby is promoted, but it lost the unflushed write in the power failure. The acknowledged write is lost.
