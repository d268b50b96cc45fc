faultline: 1
extend: offline-last-write-wins.scenario.yaml
title: "Three-way merge: edits to different fields both apply"
about: The phone and the laptop edit different fields of the same note offline. The server compares each edit with its base version and applies both.
topics: [three-way merge, offline operation]
covers: [R13]
params: { merge: three-way }
expect:
  - holds: no-edit-lost
  - holds: devices-agree
  - atEnd: { node: server, state: { conflicts: [] } }
verdict:
  at: { kind: return, node: phone, nth: 2 }
  text: The server compares each edit with its base version, so it applies both edits without a conflict.
  result: both edits are applied
notes:
  - at: { kind: return, node: phone, nth: 2 }
    see: ch5/offline-clients#conflict-detection-and-three-way-merge
    text: The phone shows its own plan and the laptop’s title. The user did not have to resolve a conflict.
