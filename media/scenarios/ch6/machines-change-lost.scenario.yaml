faultline: 1
title: "Shared disk without locks: an update is lost"
about: Two machines update the keys “ben” and “anna”, which are in the same disk block. The second machine writes back its stale copy of the block and overwrites the first update.
topics: [shared disk, lock manager]
model: machines
covers: [P1]
params: { architecture: shared-disk, locking: false, data: 'anna=Oslo, ben=Rome' }
seed: 1
nodes: { machine: [machine-1, machine-2], disk: [disk], locks: [locks] }
workload:
  - { at: 0ms, client: web, op: put, args: { key: ben, value: Lyon } }
  - { at: 2ms, client: web, op: put, args: { key: anna, value: Bonn } }
until: 1s
expect:
  - violated: no-change-lost
  - violated: one-writer-per-block
verdict:
  at: { kind: violation, name: no-change-lost }
  text: machine-2 writes back a stale copy of the block, so the update of machine-1 is lost.
  remedy: false
notes:
  - at: { kind: send, type: Read, from: machine-1, to: disk }
    see: ch6/machines#locking-on-a-shared-disk
    text: machine-1 reads the block to change “ben”, without taking a lock.
  - at: { kind: send, type: Read, from: machine-2, to: disk }
    see: ch6/machines#locking-on-a-shared-disk
    text: machine-2 reads the same block to change “anna”, before machine-1 has written it back.
  - at: { kind: deliver, type: Block, nth: 2 }
    see: ch6/machines#locking-on-a-shared-disk
    text: machine-2 receives a copy of the block in which “ben” is still “Rome”.
  - at: { kind: deliver, type: Write, nth: 2 }
    see: ch6/machines#locking-on-a-shared-disk
    text: machine-2 writes the whole block, including the stale value of “ben”. The update to “Lyon” is lost.
