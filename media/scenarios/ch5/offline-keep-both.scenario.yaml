faultline: 1
extend: offline-last-write-wins.scenario.yaml
title: "Conflict detection: the server keeps both offline edits"
about: The phone and the laptop edit different fields of the same note offline. The server compares whole notes, so it reports a conflict and keeps both versions.
topics: [conflict detection, offline operation, write conflict]
covers: [R13]
params: { merge: keep-both }
expect:
  - holds: no-edit-lost
  - holds: devices-agree
  - atEnd: { node: server, state: { conflicts: [trip] } }
verdict:
  at: { kind: state, node: server, set: { conflicts: [trip] } }
  text: The server detects that the edits are concurrent and keeps both versions, so no edit is lost.
notes:
  - at: { kind: state, node: server, set: { conflicts: [trip] } }
    see: ch5/offline-clients#conflict-detection-and-three-way-merge
    text: One device changed the title and the other changed the plan. The server tracks versions per note, so the user must resolve the conflict.
