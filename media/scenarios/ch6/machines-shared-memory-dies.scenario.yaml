faultline: 1
title: "Single point of failure: the only machine crashes"
about: One shared-memory machine has all CPUs and all data. It crashes, and both reads time out.
topics: [single point of failure, shared memory]
model: machines
covers: [P1]
params: { architecture: shared-memory, data: 'anna=Oslo, ben=Rome', timeout: 100ms }
seed: 1
nodes: { client: [web, app], machine: [machine-1] }
workload:
  - { at: 10ms, client: web, op: get, args: { key: ben } }
  - { at: 20ms, client: app, op: get, args: { key: anna } }
faults:
  - crash: { node: machine-1, at: 5ms }
until: 1s
expect:
  - violated: every-request-answered
  - event: { kind: return, status: unknown, count: 2 }
verdict:
  text: The only machine crashes, so both reads time out.
notes:
  - at: { kind: crash }
    see: ch6/machines#single-points-of-failure
    text: machine-1 crashes. Its data is still on its disk, but no other machine can read that disk.
  - at: { kind: return, node: web, name: get }
    see: ch6/machines#single-points-of-failure
    text: The read times out, because all data is on the crashed machine.
