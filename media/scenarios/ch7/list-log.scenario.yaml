faultline: 1
extend: list-in-place.scenario.yaml
title: "Write-ahead log: recovery completes the update"
about: The laptop syncs the new lines to a log before it updates the list. The power fails during the update, and recovery replays the log.
topics: [write-ahead log, crash recovery, durability, commit point]
params: { method: log }
expect:
  - event: { kind: return, name: read, result: 'apples 100, courgette 150, broccoli 400, sum 650', count: 1 }
  - everywhere: list-is-whole
  - everywhere: saved-stays-saved
verdict:
  at: { kind: return, name: read }
  text: The log has the new lines, so recovery completes the update and the list is consistent.
notes:
  - at: { kind: disk, name: sync log }
    see: ch7/files-and-crashes#write-ahead-log
    text: "The commit point: the log is durable. The laptop acknowledges the save, although the list has not changed yet."
