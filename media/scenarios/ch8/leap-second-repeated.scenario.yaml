# The run starts at 23:59:58 on a day with a leap second. At midnight, the shop's clock steps back to 23:59:59.
faultline: 1
title: "Leap second: timestamps go backwards"
about: The shop’s clock handles a leap second by repeating the last second of the day. A later order gets an earlier timestamp, and one timestamp occurs twice.
topics: [leap second, clock step, time-of-day clock]
model: time-of-day
covers: [U9]
params: { zero: 86398s }
seed: 1
nodes: { client: [alice, bob], server: [shop] }
network:
  latency: 10ms
workload:
  - { at: 1.19s, client: alice, op: order }
  - { at: 1.59s, client: alice, op: order }
  - { at: 2.29s, client: bob, op: order }
  - { at: 2.59s, client: bob, op: order }
  - { at: 3.19s, client: alice, op: order }
faults:
  - clock: { node: shop, at: 2s, jump: -1s }
until: 4s
expect:
  - violated: stamps-rise
  - event: { kind: clock-set, count: 1 }
  - event: { kind: return, status: ok, count: 5 }
verdict:
  text: The clock repeats the last second of the day, so a later order gets an earlier timestamp.
notes:
  - at: { kind: return, node: alice, nth: 2 }
    see: ch8/clocks#leap-seconds
    text: "23:59:59.600 is the last timestamp before the leap second."
  - at: { kind: clock-set }
    see: ch8/clocks#leap-seconds
    text: Unix time can’t represent 23:59:60, so the clock steps back and repeats the last second.
  - at: { kind: violation, name: stamps-rise }
    see: ch8/clocks#leap-seconds
    text: bob’s order arrived 700 ms after alice’s, but its timestamp is 300 ms earlier.
  - at: { kind: return, node: bob, nth: 2 }
    see: ch8/clocks#leap-seconds
    text: This order gets the same timestamp that alice’s order got one second earlier.
