faultline: 1
extend: list-new-file.scenario.yaml
title: "No fsync before rename: the file is empty"
about: The laptop renames the new file without syncing its contents. After a power failure, the list is empty.
topics: [fsync, atomic rename]
params: { method: new-file, syncFirst: false }
expect:
  - violated: list-is-whole
  - event: { kind: return, name: read, result: nothing, count: 1 }
  - somewhere: { violated: list-is-whole }
verdict:
  text: The rename is durable before the contents are, so a power failure leaves an empty file.
notes:
  - at: { kind: disk, node: laptop, nth: 6 }
    see: ch7/files-and-crashes#atomic-rename
    text: The laptop replaces the list with the new file, whose contents it has not synced.
  - at: { kind: crash }
    see: ch7/files-and-crashes#atomic-rename
    text: The directory was synced, so the rename survives. The contents of the file were not synced, and are lost.
