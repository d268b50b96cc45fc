# Three orders from leap-second-smeared: at noon, after midnight, and at the next noon.
faultline: 1
title: "Clock skew: only one server smears the leap second"
about: One server smears a leap second, and another steps its clock back. Their timestamps agree at noon, differ by half a second at midnight, and agree at the next noon.
topics: [clock skew, leap smearing, leap second]
model: time-of-day
covers: [U9]
params: { zero: 12h, tolerance: 10ms }
seed: 1
nodes: { client: [alice], server: [stepping, smearing] }
network:
  latency: 10ms
workload:
  - { at: 0s, client: alice, op: order }
  - { at: 43201.1s, client: alice, op: order }
  - { at: 86401s, client: alice, op: order }
faults:
  - clock: { node: smearing, at: 0s, drift: -11.57394ppm }
  - clock: { node: stepping, at: 43200s, jump: -1s }
  - clock: { node: smearing, at: 86401s, drift: 0ppm }
until: 86402s
expect:
  - event: { kind: violation, name: servers-agree, count: 1 }
  - holds: stamps-rise
  - event: { kind: return, status: ok, count: 3 }
verdict:
  at: { kind: violation }
  text: One server smears the leap second and one steps, so their clocks differ by half a second.
  remedy: false
notes:
  - at: { kind: clock-set, node: smearing, nth: 1 }
    see: ch8/clocks#leap-smearing
    text: At noon, the smearing server slows its clock, to spread one second over 24 hours.
  - at: { kind: clock-set, node: stepping }
    see: ch8/clocks#leap-smearing
    text: At midnight, the stepping server sets its clock back by the whole second.
  - at: { kind: violation, nth: 1 }
    see: ch8/clocks#leap-smearing
    text: The smearing server has applied only half of the leap second, so it is half a second ahead.
  - at: { kind: return, node: alice, nth: 3 }
    see: ch8/clocks#leap-smearing
    text: At the next noon, both clocks agree again.
