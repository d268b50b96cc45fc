faultline: 1
extend: photos-fresh-names.scenario.yaml
title: "Idempotent recovery: a retry replaces the first copy"
about: The service names each copy after its original. After a power failure it processes the photo again, and the new copy replaces the first.
topics: [idempotent recovery, exactly-once semantics]
params: { method: part-and-rename, names: same }
expect:
  - event: { kind: return, name: count, result: 3, count: 1 }
  - everywhere: one-copy-each
  - everywhere: no-photo-lost
verdict:
  at: { kind: return, name: count, result: 3 }
  text: The retry after the power failure uses the same file name, so exactly one copy exists.
notes:
  - at: { kind: restart }
    see: ch7/files-and-crashes#idempotent-recovery
    text: The service repeats the work with the same file name, so only one copy exists at the end.
