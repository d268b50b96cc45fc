# With m: 0, each lieutenant obeys the general. That rule fails here, but succeeds in generals-three-lieutenant-lies.
faultline: 1
title: "Byzantine generals: the general sends conflicting orders"
about: The general is a traitor and sends “attack” to lieutenant-1 and “retreat” to lieutenant-2. lieutenant-1 receives the same messages as when lieutenant-2 is the traitor, so it can’t identify the traitor.
topics: [Byzantine generals, Byzantine fault, oral messages]
model: byzantine-generals
covers: [U19]
params: { algorithm: oral, m: 1, order: attack, round: 100ms }
seed: 1
nodes: { commander: [general], lieutenant: [lieutenant-1, lieutenant-2] }
network:
  latency: 40ms
faults:
  - lie: { node: general, behaviour: tell, args: { to: { lieutenant-1: attack, lieutenant-2: retreat } } }
compare: { node: lieutenant-1, with: [generals-three-lieutenant-lies] }
until: 300ms
expect:
  - holds: ic1
  - holds: ic2
  - event: { kind: decide, value: retreat, count: 2 }
verdict:
  at: { kind: decide, node: lieutenant-1 }
  text: lieutenant-1 receives one “attack” and one “retreat”, so it can’t identify the traitor.
  result: lieutenant-1 decides to retreat
  remedy: false
notes:
  - at: { kind: send, node: general, nth: 2 }
    see: ch8/byzantine-faults#the-byzantine-generals-problem
    text: The general is the traitor and sends a different order to each lieutenant.
  - at: { kind: deliver, node: lieutenant-1, nth: 2 }
    see: ch8/byzantine-faults#the-byzantine-generals-problem
    text: lieutenant-2 correctly reports “retreat”. lieutenant-1 would receive the same message if lieutenant-2 were the traitor.
  - at: { kind: decide, node: lieutenant-1 }
    see: ch8/byzantine-faults#the-byzantine-generals-problem
    text: lieutenant-1 retreats, as it does when lieutenant-2 is the traitor. The decision is correct in this run, but wrong in that one.
