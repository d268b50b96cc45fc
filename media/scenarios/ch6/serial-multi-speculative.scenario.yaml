faultline: 1
extend: serial-multi-stalls.scenario.yaml
title: "Speculation: a deposit runs before the transfer commits"
about: A transfer between two partitions is undecided. partition-1 runs the next deposit speculatively and withholds the response until the transfer commits.
topics: [speculative execution, multi-partition transaction, serial execution]
covers: [P6]
params: { scheme: speculative }
# Requests use a connection, so no request is duplicated.
explore: { only: [lose, delay, crash, pause, partition] }
expect:
  - holds: never-idle
  - holds: no-half-transfer
verdict:
  at: { kind: send, type: Done, from: partition-1 }
  text: The deposit runs speculatively while the transfer is undecided, so the partition isn’t idle.
notes:
  - at: { kind: send, type: Done, from: partition-1 }
    see: ch6/serial-partitions#speculation
    text: The transfer has committed, so the speculative deposit is valid. partition-1 sends the withheld response immediately.
