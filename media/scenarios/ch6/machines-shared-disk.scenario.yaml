faultline: 1
extend: machines-shared-memory.scenario.yaml
title: "Shared disk: two machines queue for one disk"
about: Two reads go to two different machines. Both machines use the same disk, so the second read must wait.
topics: [shared disk, scalability, bottleneck]
covers: [P1]
params: { architecture: shared-disk }
nodes: { client: [web], machine: [machine-1, machine-2], disk: [disk] }
expect:
  - violated: nobody-waits
  - holds: every-request-answered
  - event: { kind: violation, node: disk, count: 1 }
verdict:
  text: Both machines use the same disk, so the second read waits for the first.
notes:
  - at: { kind: deliver, type: Read, from: machine-1, to: disk }
    see: ch6/machines#bottlenecks-and-throughput
    text: The shared disk starts the read of “anna”. It serves one request at a time.
  - at: { kind: violation }
    see: ch6/machines#bottlenecks-and-throughput
    text: The read of “ben” waits at the shared disk. A second machine adds a CPU, but the disk is still the bottleneck.
