faultline: 1
extend: list-in-place.scenario.yaml
title: "Atomic rename: a new file replaces the old one"
about: The laptop writes and syncs a temporary file, renames it, and syncs the directory. The power fails after the acknowledgement, and the new list survives.
topics: [atomic rename, fsync, durability]
params: { method: new-file }
faults:
  - disk: { node: laptop, keep: none }
  - crash: { node: laptop, after: { kind: send, type: Saved }, restart: 100ms }
expect:
  - event: { kind: return, name: read, result: 'apples 100, courgette 150, broccoli 400, sum 650', count: 1 }
  - everywhere: list-is-whole
  - everywhere: saved-stays-saved
verdict:
  at: { kind: return, name: read }
  text: The new file is synced before the atomic rename, so the complete new list survives the power failure.
notes:
  - at: { kind: disk, name: rename list.new }
    see: ch7/files-and-crashes#atomic-rename
    text: The rename replaces the list in one step. A reader gets the complete old list or the complete new list.
