faultline: 1
title: "Signed messages: three generals tolerate one traitor"
about: The general is a traitor and signs a different order for each lieutenant. The lieutenants exchange the signed orders, detect the conflict and both retreat.
topics: [signed messages, Byzantine generals, Byzantine fault]
model: byzantine-generals
covers: [U19]
params: { algorithm: signed, m: 1, order: attack, round: 100ms }
seed: 1
nodes: { commander: [general], lieutenant: [lieutenant-1, lieutenant-2] }
network:
  latency: 40ms
faults:
  - lie: { node: general, behaviour: tell, args: { to: { lieutenant-1: attack, lieutenant-2: retreat } } }
until: 300ms
# The algorithm assumes synchronous rounds, in which every message of a loyal general arrives in time.
explore: { only: [duplicate] }
expect:
  - holds: ic1
  - holds: ic2
  - event: { kind: decide, value: retreat, count: 2 }
verdict:
  at: { kind: decide, value: retreat, nth: 2 }
  text: The signatures prove that the general sent conflicting orders, so both lieutenants choose the same default.
notes:
  - at: { kind: send, node: lieutenant-1, type: Signed }
    see: ch8/byzantine-faults#signatures
    text: lieutenant-1 adds its signature and relays the order. It can’t change the order without invalidating the general’s signature.
  - at: { kind: state, node: lieutenant-1, name: "orders, toRelay", nth: 2 }
    see: ch8/byzantine-faults#signatures
    text: lieutenant-1 now has two different orders with the general’s signature. This proves that the general is a traitor.
  - at: { kind: decide, node: lieutenant-1 }
    see: ch8/byzantine-faults#signatures
    text: Both lieutenants have the same two orders, so both retreat.
