faultline: 1
extend: photos-fresh-names.scenario.yaml
title: "Idempotent recovery: a retry makes no second copy"
about: The service names each copy after its original. After a power failure it processes the photo again, finds the complete copy, and deletes the original.
topics: [idempotent recovery, exactly-once semantics]
params: { method: part-and-rename, names: same }
expect:
  - event: { kind: return, name: count, result: 3, count: 1 }
  - everywhere: one-copy-each
  - everywhere: no-photo-lost
verdict:
  at: { kind: return, name: count, result: 3 }
  text: The retry finds the copy under the same file name, so it makes no second copy.
notes:
  - at: { kind: restart }
    see: ch7/files-and-crashes#idempotent-recovery
    text: The copy already has its final name, so the service only syncs `output` and deletes the original.
