faultline: 1
extend: photos-no-sync.scenario.yaml
title: "Non-idempotent recovery: a photo is copied twice"
about: The service gives each copy a new name. After a power failure it processes the original again, and creates a second copy.
topics: [idempotent recovery]
params: { method: direct, syncCopy: true, syncOutput: true, names: fresh }
faults:
  - disk: { node: counter, keep: none }
  - crash: { node: counter, after: { kind: disk, name: sync output/ }, restart: 100ms }
expect:
  - violated: one-copy-each
  - event: { kind: return, name: count, result: 6, count: 1 }
  - somewhere: { violated: one-copy-each }
verdict:
  text: Each copy gets a new name, so recovery doesn’t recognize the first copy and makes a second.
notes:
  - at: { kind: disk, node: counter, nth: 5 }
    see: ch7/files-and-crashes#idempotent-recovery
    text: The first copy is durable, but the original is not deleted yet.
  - at: { kind: restart }
    see: ch7/files-and-crashes#idempotent-recovery
    text: A copy already exists, but its name doesn’t identify the original. The service can’t detect that the work is done.
  - at: { kind: disk, node: counter, nth: 6 }
    see: ch7/files-and-crashes#idempotent-recovery
    text: The service processes the original again, and gives the second copy a new name.
