faultline: 1
title: "Offline sync: a retried edit is applied only once"
about: The server’s acknowledgement is lost, so the phone sends its edit again. The server recognizes the id of the edit and does not apply it twice.
topics: [offline operation]
model: offline-notes
covers: [R13, U3]
params: { merge: three-way }
seed: 1
nodes: { device: [phone, laptop], server: [server] }
icons: { laptop: application }
network: { latency: 50ms }
workload:
  - { at: 1s, client: phone, op: edit, args: { note: shopping, field: list, value: 2 cups of tea } }
  - { at: 8s, client: laptop, op: read, args: { note: shopping } }
faults:
  - lose: { type: Pushed, nth: 1 }
until: 10s
expect:
  - holds: edit-applied-once
  - holds: no-edit-lost
  - event: { kind: send, type: Push, count: 2 }
verdict:
  at: { kind: deliver, type: Push, nth: 2 }
  text: The server recognizes the id of the retried edit, so it applies the edit only once.
  result: the edit is applied only once
notes:
  - at: { kind: send, type: Push, nth: 2 }
    see: ch5/offline-clients#retries-and-deduplication
    text: The phone retries the edit with the same id, so the server can detect the duplicate.
