faultline: 1
extend: machines-shared-memory-dies.scenario.yaml
title: "Shared disk: another machine takes over after a crash"
about: Two machines share one disk, and machine-1 crashes. The clients time out and retry on machine-2, which can read the same data.
topics: [shared disk, single point of failure]
covers: [P1]
params: { architecture: shared-disk }
nodes: { client: [web, app], machine: [machine-1, machine-2], disk: [disk] }
# A client tries each machine once, so it gives up if the remaining machine does not respond in time.
explore: { only: [duplicate] }
expect:
  - holds: every-request-answered
verdict:
  at: { kind: return, status: ok, nth: 2 }
  text: machine-2 reads the same disk, so the data stays available after the crash.
notes:
  - at: { kind: timer, name: timeout }
    see: ch6/machines#single-points-of-failure
    text: The request to machine-1 times out, so web retries on machine-2. Only the disk is a single point of failure.
