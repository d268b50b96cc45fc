# The traitor of generals-three-lieutenant-lies sends the same false order, but orders are signed.
faultline: 1
title: "Signed messages: a forged order is rejected"
about: A loyal general signs the order “attack”, and the traitor lieutenant-2 relays it as “retreat”. The signature doesn’t match, so lieutenant-1 ignores the forgery and attacks.
topics: [signed messages, Byzantine generals, Byzantine fault]
model: byzantine-generals
covers: [U19]
params: { algorithm: signed, m: 1, order: attack, round: 100ms }
seed: 1
nodes: { commander: [general], lieutenant: [lieutenant-1, lieutenant-2] }
network:
  latency: 40ms
faults:
  - lie: { node: lieutenant-2, behaviour: flip }
until: 300ms
# The algorithm assumes synchronous rounds, in which every message of a loyal general arrives in time.
explore: { only: [duplicate] }
expect:
  - holds: ic1
  - holds: ic2
  - event: { kind: deliver, node: lieutenant-1, ignored: forged, count: 1 }
  - event: { kind: decide, value: attack, count: 2 }
verdict:
  at: { kind: deliver, node: lieutenant-1, ignored: forged }
  text: The signature doesn’t match, so lieutenant-1 ignores the forged order and obeys the general.
notes:
  - at: { kind: send, node: lieutenant-2, type: Signed }
    see: ch8/byzantine-faults#signatures
    text: lieutenant-2 changes the order to “retreat”, but the general’s signature covers “attack”.
  - at: { kind: deliver, node: lieutenant-1, ignored: forged }
    see: ch8/byzantine-faults#signatures
    text: The signature doesn’t match the order, so lieutenant-1 ignores the message from lieutenant-2.
