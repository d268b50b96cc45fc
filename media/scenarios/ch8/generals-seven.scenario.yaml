# The seed determines the messages of the traitors. All values for one receiver in one round are combined into one
# message; with combine: false, there are up to 156 messages.
faultline: 1
title: "OM(2): seven generals tolerate two traitors"
about: The general and lieutenant-6 are traitors and send random orders. After three rounds, the five loyal lieutenants reach the same decision.
topics: [oral messages, Byzantine generals, Byzantine fault]
model: byzantine-generals
covers: [U19]
params: { algorithm: oral, m: 2, order: attack, round: 100ms, combine: true }
seed: 6
nodes: { commander: [general], lieutenant: 6 }
network:
  latency: 40ms
faults:
  - lie: { node: general, behaviour: random }
  - lie: { node: lieutenant-6, behaviour: random }
until: 400ms
expect:
  - holds: ic1
  - holds: ic2
  - event: { kind: decide, count: 5 }
verdict:
  at: { kind: decide, nth: 5 }
  text: More than two thirds of the generals are loyal, so the loyal lieutenants reach the same decision.
notes:
  - at: { kind: send, node: lieutenant-1, type: Relay, nth: 1 }
    see: ch8/byzantine-faults#message-complexity
    text: The second round starts. Each lieutenant relays the general’s order to all other lieutenants. The key events include only the messages of lieutenant-1.
  - at: { kind: send, node: lieutenant-1, type: Relay, nth: 6 }
    see: ch8/byzantine-faults#message-complexity
    text: The third round starts. Each lieutenant relays the reports of the second round, because lieutenant-6 may have sent conflicting reports.
  - at: { kind: quorum, node: lieutenant-1 }
    see: ch8/byzantine-faults#message-complexity
    text: lieutenant-1 takes the majority of six values. Each relayed value is itself the majority of several reports.
