faultline: 1
title: "Offline edits: last write wins discards the newer edit"
about: The phone and the laptop edit the same note offline, and the laptop’s clock is two minutes ahead. The server keeps the edit with the later timestamp, so the phone’s newer edit is lost.
topics: [offline operation, last write wins, write conflict]
model: offline-notes
covers: [R13]
params: { merge: last-write }
seed: 1
nodes: { device: [phone, laptop], server: [server] }
network: { latency: 50ms }
clocks: { laptop: { offset: 2m } }
workload:
  - { at: 1s, client: laptop, op: edit, args: { note: trip, field: plan, value: by train to Rome } }
  - { at: 20s, client: laptop, op: edit, args: { note: trip, field: title, value: Rome in May } }
  - { at: 50s, client: phone, op: edit, args: { note: trip, field: plan, value: 'by train to Rome, then Naples' } }
  - { at: 75s, client: phone, op: read, args: { note: trip } }
faults:
  - partition: { at: 10s, until: 60s, groups: [[phone], [laptop], [server]] }
until: 80s
expect:
  - violated: no-edit-lost
  - holds: devices-agree
verdict:
  at: { kind: deliver, node: server, type: Push, from: laptop, nth: 2 }
  remedy: false
  text: The laptop’s clock is ahead, so its older edit replaces the phone’s newer edit.
notes:
  - at: { kind: partition }
    see: ch5/offline-clients#last-write-wins
    text: Both devices go offline. Each device continues to accept edits on its local copy.
  - at: { kind: invoke, node: laptop, name: edit, nth: 2 }
    see: ch5/offline-clients#last-write-wins
    text: The laptop edits the title of the note. Its clock is two minutes ahead, so the edit gets a late timestamp.
  - at: { kind: return, node: phone }
    see: ch5/offline-clients#last-write-wins
    text: The phone edits the note 30 seconds after the laptop. But its timestamp is lower, because the laptop’s clock is two minutes ahead.
  - at: { kind: violation }
    see: ch5/offline-clients#last-write-wins
    text: The server discarded the phone’s edit without reporting a conflict. The user has lost “then Naples”.
