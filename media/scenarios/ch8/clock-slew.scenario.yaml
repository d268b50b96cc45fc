# alice's clock is 150 ms ahead, and runs one twelfth slower for 1.8 s. She measures 80, 77, 73, 73 and 80 ms.
faultline: 1
title: "Slewing: NTP corrects the clock without a jump"
about: alice’s clock is 150 ms ahead, and NTP slows it down until it is accurate. Her measurements are up to 7 ms too short, but never negative.
topics: [slewing, NTP, clock drift, time-of-day clock]
model: elapsed-time
covers: [U9]
params: { clock: wall, work: 60ms }
seed: 1
nodes: { client: [alice], server: [dns] }
network:
  latency: 10ms
clocks:
  alice: { offset: 150ms }
workload:
  - { at: 0ms, client: alice, op: lookup }
  - { at: 200ms, client: alice, op: lookup }
  - { at: 400ms, client: alice, op: lookup }
  - { at: 1.2s, client: alice, op: lookup }
  - { at: 2.2s, client: alice, op: lookup }
faults:
  - clock: { node: alice, at: 240ms, drift: -83333.333ppm }
  - clock: { node: alice, at: 2040ms, drift: 0ppm }
until: 3s
expect:
  - holds: elapsed-not-negative
  - holds: elapsed-accurate
  - event: { kind: clock-set, count: 2 }
verdict:
  at: { kind: return, nth: 3 }
  text: NTP slows the clock down instead of stepping it back, so no measured duration is negative.
notes:
  - at: { kind: clock-set, nth: 1 }
    see: ch8/clocks#slewing
    text: NTP starts slewing. alice’s clock now runs one twelfth slower than true time.
  - at: { kind: return, nth: 3 }
    see: ch8/clocks#slewing
    text: alice measures 73 ms instead of 80 ms. The error is limited by the slew rate.
  - at: { kind: clock, nth: 9 }
    see: ch8/clocks#slewing
    text: The clock is now accurate, and it never went back.
