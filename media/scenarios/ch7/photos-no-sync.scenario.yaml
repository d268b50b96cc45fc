faultline: 1
title: "No fsync: a photo and its copy are both lost"
about: A service copies a photo and deletes the original, but syncs only the deletion. A power failure then loses the copy.
topics: [fsync, durability]
model: photo-folder
covers: [T3]
params: { method: direct, syncCopy: false, syncOutput: false }
workload:
  - { at: 0ms, client: camera, op: add }
  - { at: 500ms, client: camera, op: count }
faults:
  - disk: { node: counter, keep: none }
  - crash: { node: counter, after: { kind: disk, name: sync input/ }, restart: 100ms }
until: 1s
vary:
  rows: { crash: counter, restart: 100ms }
  columns: { keep: every }
expect:
  - violated: no-photo-lost
  - event: { kind: return, name: count, result: 0, count: 1 }
  - somewhere: { violated: no-photo-lost }
verdict:
  text: The original is deleted before the copy is synced, so a power failure loses both.
notes:
  - at: { kind: disk, name: delete input/p1 }
    see: ch7/files-and-crashes#directory-sync
    text: The service deletes the original while the copy exists only in memory. A power failure can now lose both.
  - at: { kind: disk, node: counter, nth: 5 }
    see: ch7/files-and-crashes#directory-sync
    text: The deletion is durable now, but the copy is still not synced.
