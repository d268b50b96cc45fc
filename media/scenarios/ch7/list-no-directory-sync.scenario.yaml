faultline: 1
extend: list-new-file.scenario.yaml
title: "No directory sync: an acknowledged save is lost"
about: The laptop syncs the new file and renames it, but doesn’t sync the directory. After a power failure, the old list reappears.
topics: [directory sync, atomic rename, durability, fsync]
params: { method: new-file, syncDirectory: false }
expect:
  - violated: saved-stays-saved
  - event: { kind: return, name: read, result: 'apples 100, pumpkin 200, broccoli 400, sum 700', count: 1 }
  - everywhere: list-is-whole
  - somewhere: { violated: saved-stays-saved }
verdict:
  text: The directory is not synced, so a power failure undoes the rename of an acknowledged save.
notes:
  - at: { kind: disk, node: laptop, nth: 7 }
    see: ch7/files-and-crashes#atomic-rename
    text: The laptop renames the file and acknowledges the save, without syncing the directory.
  - at: { kind: crash }
    see: ch7/files-and-crashes#atomic-rename
    text: The power fails before the rename is durable. File names are stored in the directory, which was not synced.
