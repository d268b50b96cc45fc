faultline: 1
extend: offline-three-way.scenario.yaml
title: "Tombstone: a concurrent edit restores a deleted note"
about: The laptop deletes a note while the phone edits it offline. The server lets the edit win over the concurrent deletion, so the note is restored.
topics: [tombstone, offline operation]
covers: [R13]
workload:
  - { at: 1s, client: laptop, op: edit, args: { note: trip, field: plan, value: by train to Rome } }
  - { at: 20s, client: laptop, op: delete, args: { note: trip } }
  - { at: 50s, client: phone, op: edit, args: { note: trip, field: hotel, value: near the station } }
  - { at: 75s, client: laptop, op: read, args: { note: trip } }
faults:
  - partition: { at: 10s, until: 60s, groups: [[phone], [laptop, server]] }
expect:
  - holds: no-edit-lost
  - holds: devices-agree
verdict:
  at: { kind: return, node: laptop, nth: 3 }
  text: The edit is concurrent with the deletion, so the server restores the note and the edit is not lost.
notes:
  - at: { kind: return, node: laptop, nth: 3 }
    see: ch5/offline-clients#deletions-and-tombstones
    text: The note is restored with all its fields. Deleting it again is easier for the user than retyping a lost edit.
