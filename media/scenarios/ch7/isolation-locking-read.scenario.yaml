faultline: 1
extend: isolation-write-skew.scenario.yaml
title: "Locking read: FOR UPDATE prevents write skew"
about: At read committed, both doctors read the on-call rows with SELECT FOR UPDATE. ben’s read waits until anna commits, so he sees that he must stay on call.
topics: [locking read, write skew, row lock]
covers: [T7]
params: { level: read-committed }
workload:
  - { at: 0ms, client: anna, op: read-for-update, args: { where: = on call } }
  - { at: 10ms, client: ben, op: read-for-update, args: { where: = on call } }
  - { at: 40ms, client: anna, op: update, args: { where: anna, to: at home }, ifRead: { minRows: 2 } }
  - { at: 50ms, client: ben, op: update, args: { where: ben, to: at home }, ifRead: { minRows: 2 } }
  - { at: 70ms, client: anna, op: commit }
  - { at: 100ms, client: ben, op: commit }
expect:
  - holds: no-write-skew
  - holds: serializable
  - event: { kind: return, node: ben, result: ben }
verdict:
  at: { kind: return, node: ben }
  text: ben’s read waits for anna’s locks, so he sees that he is the only doctor on call.
  result: ben reads that only ben is on call
notes:
  - at: { kind: send, type: Wait }
    see: ch7/isolation#locking-reads
    text: anna’s read has locked both rows, so ben’s locking read must wait.
  - at: { kind: return, node: ben }
    see: ch7/isolation#locking-reads
    text: After anna’s commit, the database checks the rows again. Only ben is on call, so he makes no update.
