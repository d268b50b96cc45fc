# lieutenant-1 receives the same messages in generals-three-general-lies.
faultline: 1
title: "Byzantine generals: three can’t tolerate one traitor"
about: A loyal general orders “attack”, but the traitor lieutenant-2 relays “retreat”. lieutenant-1 can’t tell which message is false, and disobeys the loyal general.
topics: [Byzantine generals, Byzantine fault, oral messages]
model: byzantine-generals
covers: [U19]
params: { algorithm: oral, m: 1, order: attack, round: 100ms }
seed: 1
nodes: { commander: [general], lieutenant: [lieutenant-1, lieutenant-2] }
network:
  latency: 40ms
faults:
  - lie: { node: lieutenant-2, behaviour: tell, args: { to: { lieutenant-1: retreat } } }
compare: { node: lieutenant-1, with: [generals-three-general-lies] }
until: 300ms
expect:
  - violated: ic2
  - holds: ic1
verdict:
  text: lieutenant-1 can’t tell which of two orders is false, so it disobeys the loyal general.
  result: disobeys the loyal general
  highlight:
    phrase: which of two orders is false
    events: [{ kind: deliver, node: lieutenant-1, nth: 1 }, { kind: deliver, node: lieutenant-1, nth: 2 }]
controls:
  - { label: Signed messages, set: params.algorithm, from: oral, to: signed }
notes:
  - at: { kind: deliver, node: lieutenant-2, nth: 1 }
    see: ch8/byzantine-faults#the-byzantine-generals-problem
    text: Both lieutenants receive “attack”. They can’t simply obey, because a traitorous general could send them different orders. So they compare their orders.
    highlight:
      phrase: Both lieutenants receive “attack”
      events: [{ kind: deliver, node: lieutenant-1, nth: 1 }, { kind: deliver, node: lieutenant-2, nth: 1 }]
  - at: { kind: send, type: Relay, nth: 2 }
    see: ch8/byzantine-faults#the-byzantine-generals-problem
    text: The traitor lieutenant-2 reports that the order was “retreat”. If a node sends false messages, that is a *Byzantine fault*.
    highlight:
      phrase: reports that the order was “retreat”
  - at: { kind: deliver, node: lieutenant-1, nth: 2 }
    see: ch8/byzantine-faults#the-byzantine-generals-problem
    text: lieutenant-1 has one “attack” and one “retreat”. It would see the same if the general were the traitor, and had sent “retreat” to a loyal lieutenant-2.
    highlight:
      phrase: one “attack” and one “retreat”
      events: [{ kind: deliver, node: lieutenant-1, nth: 1 }, { kind: deliver, node: lieutenant-1, nth: 2 }]
  - at: { kind: violation }
    see: ch8/byzantine-faults#the-byzantine-generals-problem
    text: In a tie, lieutenant-1 uses the default, “retreat”. But the general is loyal, and has ordered an attack. Always obeying the general fails too, because a traitorous general could then make the lieutenants disagree.
    highlight:
      phrase: uses the default, “retreat”
      events: [{ kind: decide, node: lieutenant-1 }]
