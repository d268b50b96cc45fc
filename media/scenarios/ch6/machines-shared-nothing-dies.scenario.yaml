faultline: 1
extend: machines-shared-memory-dies.scenario.yaml
title: "Shared nothing: a crash makes half the keys unavailable"
about: Each of two machines stores half of the keys, and machine-1 crashes. Its keys are unavailable, but reads on machine-2 still succeed.
topics: [shared nothing]
covers: [P1]
params: { architecture: shared-nothing }
nodes: { client: [web, app], machine: [machine-1, machine-2] }
expect:
  - violated: every-request-answered
  - event: { kind: return, status: unknown, count: 1 }
verdict:
  text: Only the crashed machine stores the key “ben”, so the read of that key times out.
notes:
  - at: { kind: return, status: ok }
    see: ch6/machines#single-points-of-failure
    text: The key “anna” is on machine-2, so the crash doesn’t affect this read.
  - at: { kind: return, status: unknown }
    see: ch6/machines#single-points-of-failure
    text: The key “ben” is only on machine-1, so the read times out. Shared-nothing systems replicate their data to prevent this.
