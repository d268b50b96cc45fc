faultline: 1
title: "OM(1), traitorous general: the lieutenants still agree"
about: The general is a traitor and sends “attack”, “retreat” and no message to the three lieutenants. They relay what they have received, so they all reach the same decision.
topics: [oral messages, Byzantine generals, Byzantine fault]
model: byzantine-generals
covers: [U19]
params: { algorithm: oral, m: 1, order: attack, round: 100ms }
seed: 1
nodes: { commander: [general], lieutenant: [lieutenant-1, lieutenant-2, lieutenant-3] }
network:
  latency: 40ms
faults:
  - lie: { node: general, behaviour: tell, args: { to: { lieutenant-1: attack, lieutenant-2: retreat, lieutenant-3: nothing } } }
until: 300ms
expect:
  - holds: ic1
  - holds: ic2
  - event: { kind: decide, value: retreat, count: 3 }
verdict:
  at: { kind: decide, value: retreat, nth: 3 }
  text: The lieutenants relay the orders to each other, so they vote on the same values and reach the same decision.
  result: lieutenant-3 decides to retreat
notes:
  - at: { kind: timer, node: lieutenant-3, nth: 1 }
    see: ch8/byzantine-faults#the-oral-messages-algorithm
    text: lieutenant-3 has received no order in the first round. A missing order counts as “retreat”, so silence can’t block the algorithm.
  - at: { kind: quorum, node: lieutenant-1 }
    see: ch8/byzantine-faults#the-oral-messages-algorithm
    text: Only one of the three values at lieutenant-1 is “attack”, so it retreats.
  - at: { kind: quorum, node: lieutenant-3 }
    see: ch8/byzantine-faults#the-oral-messages-algorithm
    text: lieutenant-3 has the same three values and also retreats. If the general is a traitor, only agreement is required.
